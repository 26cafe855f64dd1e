/** Decodes names and source files that are not UTF-8. Such bytes do not tell their encoding, so all of this is a guess. */
import { isUtf8 } from 'node:buffer';

/** Windows-1252 is the most common encoding, and it gives each byte a character. */
export const decodeText = (bytes: Buffer): string =>
  isUtf8(bytes) ? bytes.toString() : new TextDecoder('windows-1252').decode(bytes);

function tryDecode(encoding: string, bytes: Buffer): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** In Shift JIS, GBK and Big5, the second byte of a character can be that of a backslash. */
const secondByteBackslash = /(?<=[\x81-\xfe])\\/g;

/** The characters from 128 on. `TextDecoder` does not know this code page. */
const codePage850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';

const encodingsByScript: Readonly<Record<string, string>> = {
  Cyrl: 'IBM866',
  Hans: 'GBK',
  Hant: 'Big5',
  Jpan: 'Shift_JIS',
  Kore: 'EUC-KR',
};

export interface NameDecoder {
  readonly encoding: string;
  decode(name: Buffer): string;
}

/**
 * Windows writes the names of a zip file in the code page of its language. The guess is the code page of this computer's
 * language if all `names` are valid in it, and otherwise that of Western Europe.
 */
export function createNameDecoder(
  names: readonly Buffer[],
  locale = new Intl.DateTimeFormat().resolvedOptions().locale,
): NameDecoder {
  const encoding = encodingsByScript[new Intl.Locale(locale).maximize().script ?? ''];
  if (encoding !== undefined && names.every((name) => tryDecode(encoding, name) !== undefined))
    return { encoding, decode: (name) => new TextDecoder(encoding).decode(name) };
  // If half a character were read as a separator, two students could get one folder.
  const hasBackslashes = names.some((name) =>
    name.toString('latin1').replaceAll(secondByteBackslash, '').includes('\\'),
  );
  return {
    encoding: 'code page 850',
    decode: (name) =>
      name
        .toString('latin1')
        .replaceAll(secondByteBackslash, hasBackslashes ? '\\' : '＼')
        .replaceAll(/[\x80-\xff]/g, (byte) => codePage850.charAt(byte.charCodeAt(0) - 0x80)),
  };
}
