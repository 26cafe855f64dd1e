/**
 * The line to the control room, on which everything comes compressed: two hundred pages may share one network. It hands on the lines of each
 * message, in the order in which they were sent, although a short one is unpacked sooner than a long one before it. What is said while it closes
 * is lost, and what is unpacked only then is for nobody.
 */
import type { Socket } from './live.ts';

export function packedLine(address: URL): Socket {
  address.searchParams.set('packed', '');
  const socket = new WebSocket(address);
  socket.binaryType = 'arraybuffer';
  const line: Socket = {
    onopen: null,
    onmessage: null,
    onclose: null,
    send(text) {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    close: () => socket.close(),
  };
  let before = Promise.resolve();
  socket.onopen = () => line.onopen?.();
  socket.onmessage = ({ data }: { readonly data: ArrayBuffer }) => {
    const unpacking = unpacked(data);
    before = before.then(async () => {
      for (const data of (await unpacking).match(/[^\n]+/g) ?? []) line.onmessage?.({ data });
    });
  };
  socket.onclose = ({ code }) => line.onclose?.({ code });
  return line;
}

/** Written to the stream and read from it by hand: a `Blob` would go by way of the browser's own process, and a `Response` through its loader. */
async function unpacked(data: ArrayBuffer): Promise<string> {
  const { readable, writable } = new DecompressionStream('deflate-raw');
  const [writer, reader, decoder] = [writable.getWriter(), readable.getReader(), new TextDecoder()];
  void writer.write(data);
  void writer.close();
  let text = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) text += decoder.decode(read.value, { stream: true });
  return text;
}
