/**
 * Renders the Markdown that the tasks use: headings, paragraphs, lists, tables, code, bold and italic text. It creates
 * no raw HTML, no link and no image, because a task may come from anybody's URL.
 */
import type { ComponentChild } from 'preact';

const block = /^```.*[\s\S]*?(?:\n```[ \t]*$|(?![\s\S]))|^#+ .*|(?:^(?!```|#+ ).+\n?)+/gm;
const listItem = /^(?:[-*+]|\d+\.) /m;

export const Markdown = ({ text }: { readonly text: string }) => (
  <>{(text.replaceAll('\r', '').match(block) ?? []).map(renderBlock)}</>
);

function renderBlock(text: string): ComponentChild {
  const lines = text.trimEnd().split('\n');
  if (text.startsWith('```'))
    return <pre tabIndex={0}>{lines.slice(1, lines.at(-1) === '```' ? -1 : undefined).join('\n')}</pre>;
  if (text.startsWith('# ')) return <h2>{renderInline(text.slice(2))}</h2>;
  if (text.startsWith('#')) return <h3>{renderInline(text.replace(/^#+ /, ''))}</h3>;
  if (text.startsWith('|')) return renderTable(lines);
  const [introduction = '', ...items] = text.split(listItem);
  const List = /^\d+\. /m.test(text) ? 'ol' : 'ul';
  return (
    <>
      {introduction !== '' && <p>{renderInline(introduction)}</p>}
      {items.length > 0 && (
        <List>
          {items.map((item, i) => (
            <li key={i}>{renderInline(item)}</li>
          ))}
        </List>
      )}
    </>
  );
}

function renderTable([head = '', , ...rows]: readonly string[]): ComponentChild {
  const renderRow = (row: string, Cell: 'th' | 'td') => (
    <tr>
      {row
        .split(/(?<!\\)\|/)
        .slice(1, -1)
        .map((cell, i) => (
          <Cell key={i}>{renderInline(cell.replaceAll('\\|', '|').trim())}</Cell>
        ))}
    </tr>
  );
  return (
    <table>
      <thead>{renderRow(head, 'th')}</thead>
      <tbody>{rows.map((row) => renderRow(row, 'td'))}</tbody>
    </table>
  );
}

const renderInline = (text: string): readonly ComponentChild[] =>
  text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*\s][^*]*\*)/).map((part, i) => {
    if (i % 2 === 0) return part;
    if (part.startsWith('`')) return <code key={i}>{part.slice(1, -1)}</code>;
    return part.startsWith('**') ? (
      <b key={i}>{renderInline(part.slice(2, -2))}</b>
    ) : (
      <i key={i}>{renderInline(part.slice(1, -1))}</i>
    );
  });
