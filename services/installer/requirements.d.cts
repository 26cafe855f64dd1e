export function findFolderProblem(folder: string, isForTests: boolean): string | undefined;
