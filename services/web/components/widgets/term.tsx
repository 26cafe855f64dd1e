/** Words that show their definition in a tooltip, on hover and on focus. */
import type { ComponentChildren } from 'preact';
import { definitions, markTerms, type TermName } from '../../text/terms.ts';
import { tooltipProps } from './tooltip.ts';

export const TooltipText = ({
  tooltip,
  children,
}: {
  readonly tooltip: string;
  readonly children: ComponentChildren;
}) => (
  <span class="term" tabIndex={0} {...tooltipProps(tooltip)}>
    {children}
  </span>
);

/** Shows `children`, or else the term's name. */
export const Term = ({ name, children = name }: { readonly name: TermName; readonly children?: ComponentChildren }) => (
  <TooltipText tooltip={definitions[name]}>{children}</TooltipText>
);

/** A sentence in which each technical word has a tooltip at its first use. */
export const Explained = ({ text }: { readonly text: string }) => (
  <span>
    {markTerms(text).map((part) =>
      part.term === undefined ? (
        part.text
      ) : (
        <Term key={part.term} name={part.term}>
          {part.text}
        </Term>
      ),
    )}
  </span>
);
