// Hashes a password with bcrypt, at Go's default cost. One hash takes about 0.1 s.
import { encodeBase64, hashSync } from 'bcryptjs';

const COST = 10;

/**
 * The salt has 16 bytes.
 * Simplified: a password that is not UTF-8 gets another hash than in Go, because the library takes only text.
 */
export function bcrypt(password: string, salt: Uint8Array): string {
  return hashSync(password, `$2a$${COST}$${encodeBase64(salt, salt.length)}`);
}
