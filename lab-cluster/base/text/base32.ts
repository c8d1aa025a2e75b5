// Encodes bytes as base32, which the names of chains and leases use.
import { base32nopad } from '@scure/base';

/** RFC 4648 base32, without padding. */
export function base32(bytes: Uint8Array): string {
  return base32nopad.encode(bytes);
}
