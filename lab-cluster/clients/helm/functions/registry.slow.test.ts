// What a recording of the real helm cannot show: random values, the date, generated keys, and the limits of the
// simulation.
import { describe, expect, it } from 'vitest';
import { createRng } from '../../../base/sim/rng.ts';
import { certificateProblem } from '../../../base/x509/verify.ts';
import { TemplateSet } from '../../go-template/template-set.ts';
import { bcrypt } from './crypto/bcrypt.ts';
import { createHelmFunctions } from './registry.ts';

const NOW_MS = Date.UTC(2026, 2, 4, 5, 6, 7);
const DAY_MS = 86_400_000;

function run(text: string, seed = 1): string {
  const set = new TemplateSet({
    functions: createHelmFunctions({ random: createRng(seed, 'test'), nowMs: NOW_MS }),
    missingKey: 'zero',
  });
  return set.execute(set.add({ name: 'test', text }), null);
}

describe('the functions of templates', () => {
  it('take the date from the simulation', () => {
    expect(run('{{ now }} {{ now | dateModify "-90s" | ago }}')).toBe('2026-03-04 05:06:07 +0000 UTC 1m30s');
  });

  it('give the same random values for the same seed only', () => {
    const text = '{{ randAlphaNum 12 }} {{ uuidv4 }} {{ genPrivateKey "ecdsa" }}';
    expect(run(text)).toBe(run(text));
    expect(run(text, 2)).not.toBe(run(text));
  });

  it('sign a certificate that is valid for its names and its days', () => {
    const [authorities = '', chain = ''] = run(
      '{{ $ca := genCA "ca" 9 }}{{ $own := genSignedCertWithKey "web" (list "10.0.0.1") (list "web.shop") 2 $ca (genPrivateKey "ecdsa") }}' +
        '{{ $ca.Cert }}|{{ $own.Cert }}',
    ).split('|');
    const problem = (host: string, days: number): string | undefined =>
      certificateProblem(chain, { authorities, host, use: 'server', dateMs: NOW_MS + days * DAY_MS });
    expect([problem('web.shop', 1), problem('10.0.0.1', 0)]).toEqual([undefined, undefined]);
    expect(problem('other', 1)).toContain('not other');
    expect(problem('web.shop', 3)).toContain('has expired');
  });

  it('hash a password as helm 4.2 did with the same salt', () => {
    expect(bcrypt('b', Buffer.from('1468236ba8ac8ff0d8f3598424ffc91c', 'hex'))).toBe(
      '$2a$10$DEehY4gqh9BW6zkCHN9HF.Xrm7EpFzkdSnCyRlzjDQowaUOtqBFHy',
    );
  });

  it.each([
    ['until 2000000', 'limits a list'],
    ['seq 2000000', 'limits a list'],
    ['randAlpha 2000000', 'limits a list'],
    ['repeat 100000000 "a"', 'limits a text'],
    ['indent 9000000 "a\\nb"', 'limits a text'],
    ['date "2006" 99999999999999999', 'limits dates'],
    ['genPrivateKey "dsa"', 'cannot generate DSA keys'],
    ['fromToml "a = 2020-01-01"', 'dates in TOML are not simulated'],
    ['$map := dict }}{{ set $map "self" $map | mustToJson', 'encountered a cycle'],
  ])('fail by name for %s', (pipeline, message) => {
    expect(() => run(`{{ ${pipeline} }}`)).toThrow(message);
  });
});
