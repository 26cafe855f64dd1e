/** A node's id as a badge beside its name. */

export const NodeId = ({ id }: { readonly id: number }) => (
  <span class="node-id" title={`id ${id}`}>
    <span class="unseen">id </span>
    {id}
  </span>
);
