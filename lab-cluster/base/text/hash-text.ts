// A fast hash for names and checksums. `digest.ts` has the cryptographic ones.

/** FNV-1a of the UTF-16 code units, as a signed number of 32 bits. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
