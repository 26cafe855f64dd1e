export function findNodeProblem(version: string, lacksTypeScript: boolean): string | undefined;
export function findNodeBug(version: string, platform: string): string | undefined;
export function findFolderProblem(folder: string, isForTests: boolean): string | undefined;
