// Decodes text files: UTF-8 or, from PowerShell, UTF-16, with or without a byte order mark.

interface Decoded {
  readonly text: string;
  /** Converts a text to bytes in the encoding of the file. */
  readonly encode: (text: string) => Buffer;
}

const UTF8_MARK = Buffer.from([0xef, 0xbb, 0xbf]);
const UTF16_MARK = Buffer.from([0xff, 0xfe]);

/** Decodes a file. Errors are sentences without a subject, because the caller puts the file's name in front. */
export function decodeText(bytes: Buffer): Decoded {
  if (startsWith(bytes, UTF16_MARK)) {
    const encode = (text: string): Buffer => Buffer.concat([UTF16_MARK, Buffer.from(text, 'utf16le')]);
    return { text: bytes.subarray(UTF16_MARK.length).toString('utf16le'), encode };
  }
  const mark = startsWith(bytes, UTF8_MARK) ? UTF8_MARK : Buffer.alloc(0);
  const encode = (text: string): Buffer => Buffer.concat([mark, Buffer.from(text)]);
  try {
    return { text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes.subarray(mark.length)), encode };
  } catch {
    throw new Error('is not text in UTF-8');
  }
}

function startsWith(bytes: Buffer, mark: Buffer): boolean {
  return bytes.subarray(0, mark.length).equals(mark);
}
