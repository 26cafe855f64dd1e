/** The legend of message colours. Each entry is a button that shows or hides its messages. */
import { shownFamilies, toggleFamily } from '../../state/display.ts';
import { families } from '../../styles/message-style.ts';

export const MessageFilter = () => (
  <fieldset class="families" aria-label="Messages to show">
    {families.map((family) => {
      const isShown = shownFamilies.value.includes(family);
      return (
        <button
          key={family}
          type="button"
          style={{ '--hue': `var(--${family})` }}
          aria-label={`${family} messages`}
          aria-pressed={isShown}
          title={`${isShown ? 'Hide' : 'Show'} ${family} messages`}
          onClick={() => toggleFamily(family)}
        >
          {family}
        </button>
      );
    })}
  </fieldset>
);
