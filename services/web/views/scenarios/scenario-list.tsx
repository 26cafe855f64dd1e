/** The list of scenarios: the topics, and a sentence about what each scenario of the chosen topic shows. */
import { signal } from '@preact/signals';
import type { ComponentChildren, ComponentType } from 'preact';
import type { Experiment } from '../../data/simulation/experiment/experiment.ts';
import { customClusters } from '../../data/simulation/experiment/presets.ts';
import { scenarioTopics } from './built-in.ts';
import './scenarios.css';

interface ListedScenario {
  readonly name: string;
  readonly title: string;
  readonly experiment: Experiment;
}

const topics: readonly { readonly title: string; readonly entries: readonly ListedScenario[] }[] = [
  ...scenarioTopics.map(({ title, scenarios }) => ({
    title,
    entries: scenarios.map(({ name, title }) => ({ name, title, experiment: { scenario: name, edits: [] } })),
  })),
  { title: 'A cluster of your own', entries: customClusters },
];
const chosenTopic = signal(0);

export interface OpenerProps {
  readonly experiment: Experiment;
  readonly children: ComponentChildren;
}

interface Props {
  readonly sentence: string;
  /** The button or the link that runs a scenario. */
  readonly Opener: ComponentType<OpenerProps>;
  /** The controls beside the title. */
  readonly children: ComponentChildren;
}

export const ScenarioList = ({ sentence, Opener, children }: Props) => (
  <section class="panel scenario-list" aria-labelledby="scenarios-title">
    <div class="list-head">
      <div>
        <h2 id="scenarios-title">Choose a scenario to watch</h2>
        <p class="soft">{sentence}</p>
      </div>
      {children}
    </div>
    <nav aria-label="Topics">
      {topics.map(({ title, entries }, i) => (
        <button
          key={title}
          type="button"
          aria-pressed={chosenTopic.value === i}
          onClick={() => (chosenTopic.value = i)}
        >
          {title} <span class="soft">{entries.length}</span>
        </button>
      ))}
    </nav>
    <ul aria-label={topics[chosenTopic.value]?.title}>
      {topics[chosenTopic.value]?.entries.map(({ name, title, experiment }) => (
        <li key={name}>
          <Opener experiment={experiment}>
            <span>{title}</span> <code>{name}</code>
          </Opener>
        </li>
      ))}
    </ul>
  </section>
);
