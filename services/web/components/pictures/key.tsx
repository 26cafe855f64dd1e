/** The parts of a picture's key: a sample of a line, beside its meaning. */

const samples = {
  lost: (
    <>
      <path d="M0 6H19" stroke-dasharray="4 3" />
      <circle cx={22} cy={6} r={3} />
    </>
  ),
  device: <path d="M0 6H26" stroke-width={1.5} stroke-dasharray="6 4" />,
  decision: <path d="M20 2l5 8h-10z" fill="currentColor" stroke="none" />,
  wait: <path d="M0 6H26" stroke-width={9} opacity={0.25} />,
  inside: <path d="M0 6H26" stroke-width={9} />,
  overlap: <path d="M0 6H26" stroke-width={9} stroke="var(--orange)" />,
} as const;

export const KeyItem = ({ sample, text }: { readonly sample: keyof typeof samples; readonly text: string }) => (
  <span>
    <svg width={27} height={12} aria-hidden="true">
      {samples[sample]}
    </svg>{' '}
    {text}
  </span>
);
