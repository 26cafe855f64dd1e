export const TableHead = ({ columns }: { readonly columns: readonly string[] }) => (
  <thead>
    <tr>
      {columns.map((heading, i) => (
        <th key={i} scope="col">
          {heading}
        </th>
      ))}
    </tr>
  </thead>
);
