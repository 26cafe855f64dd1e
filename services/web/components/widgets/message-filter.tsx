/** The legend of the messages' line styles. Each entry is a button that shows or hides its messages. */
import { familyLines } from '../../../../shared/diagrams/palette.ts';
import { shownFamilies, toggleFamily } from '../../data/state/display.ts';
import { families } from '../../styles/message-style.ts';

export const MessageFilter = () => (
  <fieldset class="families" aria-label="Messages to show">
    {families.map((family) => {
      const isShown = shownFamilies.value.includes(family);
      const { colour, width } = familyLines[family];
      return (
        <button
          key={family}
          type="button"
          aria-label={`${family} messages`}
          aria-pressed={isShown}
          title={`${isShown ? 'Hide' : 'Show'} ${family} messages`}
          onClick={() => toggleFamily(family)}
        >
          <svg width="18" height="8" aria-hidden="true">
            <path d="M0 4H18" stroke={`var(--${colour})`} stroke-width={1.5 * width} />
          </svg>
          {family}
        </button>
      );
    })}
  </fieldset>
);
