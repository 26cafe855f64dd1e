/** Takes the files that are dropped on the page, if one has a matching name, until the returned function is called. */
export function listenToDrops(names: RegExp, onDrop: (files: readonly File[]) => void): () => void {
  const handleDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (!files.some(({ name }) => names.test(name))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    onDrop(files);
  };
  const allowDrop = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
  };
  addEventListener('drop', handleDrop, true);
  addEventListener('dragover', allowDrop);
  return () => {
    removeEventListener('drop', handleDrop, true);
    removeEventListener('dragover', allowDrop);
  };
}
