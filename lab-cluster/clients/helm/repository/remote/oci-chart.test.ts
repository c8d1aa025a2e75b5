// Tests both algorithms that OCI allows for a digest.
import { expect, it } from 'vitest';
import { OciChart } from './oci-chart.ts';

it.each([
  [`sha256:${'0'.repeat(64)}`, 'has sha256:ba7816bf'],
  [`sha512:${'0'.repeat(128)}`, 'has sha512:ddaf35a1'],
])('names the real digest of a manifest that does not match, case %#', (digest, message) => {
  const pulling = new OciChart(`oci://registry.test/db@${digest}`).pull('');
  pulling.next();
  expect(() => pulling.next({ ok: true, status: 200, headers: {}, body: 'abc', url: '' })).toThrow(message);
});
