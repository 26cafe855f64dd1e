/** What earlier releases had in place of a part of today's skeletons. The newest change comes first. */
const changes: readonly (readonly [today: RegExp, earlier: string])[] = [
  // Up to 0.11.0, cristian and berkeley did not show how to print the new time.
  [/^ *(?:#|\/\/) .*(?:adjust\(|new_?clock).*$/gim, ''],
  // Up to 0.6.0, the union in berkeley.mts could begin with a bar.
  [/^type Message =$/m, '$& |'],
];

/** A skeleton as each release has written it, apart from white space. Students keep untouched copies of all of them. */
export function listSkeletonVersions(skeleton: string): readonly string[] {
  let version = skeleton;
  const versions = new Set([version]);
  for (const [today, earlier] of changes) {
    version = version.replace(today, earlier);
    versions.add(version);
  }
  return [...versions];
}
