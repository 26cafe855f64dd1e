/**
 * A socket to the console that receives compressed messages, because 200 viewers may share one network. Each line of a
 * message is delivered as one frame. Frames keep their order, even if a short message is decompressed before an earlier
 * long one. Frames that are sent or decompressed while the socket closes are dropped.
 */
import type { Socket } from './live.ts';

export function openCompressedSocket(url: URL): Socket {
  url.searchParams.set('packed', '');
  const socket = new WebSocket(url);
  socket.binaryType = 'arraybuffer';
  const wrapper: Socket = {
    onopen: null,
    onmessage: null,
    onclose: null,
    send(text) {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    close: () => socket.close(),
  };
  let delivery = Promise.resolve();
  socket.onopen = () => wrapper.onopen?.();
  socket.onmessage = ({ data }: { readonly data: ArrayBuffer }) => {
    const decompressed = decompress(data);
    delivery = delivery.then(async () => {
      for (const data of (await decompressed).match(/[^\n]+/g) ?? []) wrapper.onmessage?.({ data });
    });
  };
  socket.onclose = ({ code }) => wrapper.onclose?.({ code });
  return wrapper;
}

/**
 * Writes and reads the stream directly. With a `Blob` or a `Response`, the data would take a slower path through other
 * parts of the browser.
 */
async function decompress(data: ArrayBuffer): Promise<string> {
  const { readable, writable } = new DecompressionStream('deflate-raw');
  const writer = writable.getWriter();
  const reader = readable.getReader();
  const decoder = new TextDecoder();
  void writer.write(new Uint8Array(data));
  void writer.close();
  let text = '';
  for (let read = await reader.read(); !read.done; read = await reader.read())
    text += decoder.decode(read.value, { stream: true });
  return text;
}
