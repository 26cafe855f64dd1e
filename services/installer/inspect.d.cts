export function findBuildToolProblem(root: string): string | undefined;
