// Values of Secrets and ConfigMaps that reach a program with more or other bytes than the user meant. No message shows
// a value.
import type { ConfigMap } from '../../../../api/core/config-map/kind.ts';
import type { ObjectMeta } from '../../../../api/shared/object/object.ts';
import { isBase64Line, latinOfBase64 } from '../../../../base/text/base64.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { utf8Text } from '../../../../base/text/utf8.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { grouped, isInNamespace, type Surroundings } from '../../surroundings.ts';
import { wordsOf } from '../../wording.ts';
import { kindsWithPods, workloadOf } from '../../workload.ts';
import type { Hazard } from '../reading/pod-rule.ts';
import { dataEntriesOf } from '../../../../api/core/pod/variables/variables.ts';

/** Longer values are files. */
const MAX_VALUE_LENGTH = 2_000;

const causes = defineWording({
  scriptWithCrLf: ({ key, path, stored }: { key: string; path: readonly string[]; stored: string }) => ({
    state: 'has a script that cannot run',
    because: `the lines of ${key} end with CR LF, and on Linux the CR becomes part of the last word of each line`,
    repair: {
      ...safe('Save the script with LF line endings'),
      edits: [{ op: 'set', path, value: stored.replaceAll('\r\n', '\n') }],
    },
  }),
  readAsVariable: ({ damage, kind, metadata }: { damage: Damage; kind: string; metadata: ObjectMeta }) => ({
    because: `${wordsOf(damage.because)}, and ${kind} ${metadata.name} reads it as a variable`,
  }),
  trailingNewline: ({ key }: { key: string }) => ({
    state: 'has a value with a trailing newline',
    because: `the value of ${key} ends with a newline`,
  }),
  inConfigMap: ({ key, value }: { key: string; value: string }) => ({
    repair: { ...safe('Remove the newline'), edits: [{ op: 'set', path: ['data', key], value: value.trimEnd() }] },
  }),
  inSecret: () => ({ repair: safe('Encode the value with echo -n, or write it in stringData without a newline') }),
  notEncoded: ({ key }: { key: string }) => ({
    state: 'has a value that cannot be a variable',
    because: `the value of ${key} is not text after decoding, as happens to plain text in data`,
    repair: safe('Encode the value with base64, or write it in stringData'),
  }),
  encodedTwice: ({ key }: { key: string }) => ({
    state: 'has a value that looks encoded twice',
    because: `the value of ${key} still looks like base64 when a container gets it`,
    repair: safe('Unless the program decodes it itself, write plain text in stringData, or encode it once in data'),
  }),
});

export const damagedValue = defineRule<Finding, ConfigMap>({
  kinds: ['Secret', 'ConfigMap'],
  *find(object, around) {
    const isSecret = (object.kind as string) === 'Secret';
    for (const [key, stored] of Object.entries(object.data ?? {})) {
      const path = ['data', key];
      if (!isSecret && stored.includes('\r\n') && (stored.startsWith('#!') || key.endsWith('.sh'))) {
        yield {
          name: 'stray-line-end',
          outcome: 'fails',
          object,
          path,
          stopsPod: 'at-start',
          ...causes.scriptWithCrLf({ key, path, stored }),
        };
      }
      if (stored.length > MAX_VALUE_LENGTH) continue;
      const damage = isSecret ? damageOfSecret(key, latinOfBase64(stored)) : damageOfSetting(key, stored);
      if (damage === undefined) continue;
      const readers = around.index(variableReaders);
      const reader = [key, ALL_KEYS]
        .flatMap((part) => readers.get(`${object.kind}/${object.metadata.name}/${part}`) ?? [])
        .find((one) => isInNamespace(one, object.metadata.namespace));
      if (reader === undefined) continue;
      const { kind, metadata } = around.topOwner(reader);
      yield { ...damage, object, path, ...causes.readAsVariable({ damage, kind, metadata }) };
    }
  },
});

type Damage = Omit<Hazard, 'path'>;

/** The usual sizes of keys for AES and HMAC. */
const KEY_BYTES = [16, 24, 32, 64];

const ALL_KEYS = '*';

/** One word and a line end. Other text, such as JSON or a certificate, tolerates it. */
function hasStrayEnd(value: string): boolean {
  return /^[^\s{[<]\S*\r?\n$/.test(value);
}

function lineEnd(key: string): Omit<Damage, 'repair'> {
  return { name: 'stray-line-end', outcome: 'may-fail', ...causes.trailingNewline({ key }) };
}

function damageOfSetting(key: string, value: string): Damage | undefined {
  if (!hasStrayEnd(value)) return undefined;
  return { ...lineEnd(key), ...causes.inConfigMap({ key, value }) };
}

function damageOfSecret(key: string, bytes: string): Damage | undefined {
  if (hasStrayEnd(bytes) && isText(bytes)) return { ...lineEnd(key), ...causes.inSecret() };
  const name = 'secret-wrongly-encoded';
  if (!isText(bytes)) {
    return { name, outcome: 'fails', ...causes.notEncoded({ key }) };
  }
  const inner = bytes.length >= 8 && isBase64Line(bytes) ? latinOfBase64(bytes) : '';
  // Keys and tokens often are base64 on purpose, but logins and URLs are not.
  const isLogin = bytes.endsWith('=') && /pass|user|pwd/i.test(key);
  const isUrl = /^[a-z][a-z\d+]+:\/\/\S+\n?$/.test(inner);
  if (!/^[ -~]+\n?$/.test(inner) || !(isLogin || isUrl) || /64/.test(key)) return undefined;
  if (KEY_BYTES.includes(inner.length) && /key(?!cloak|store)|crypt|cipher|salt|pepper|seed|hmac/i.test(key))
    return undefined;
  return { name, outcome: 'may-fail', ...causes.encodedTwice({ key }) };
}

/** The runtime takes only UTF-8 without zero bytes. `utf8Text` returns other bytes unchanged. */
function isText(bytes: string): boolean {
  return !bytes.includes('\0') && (!/[\x80-\xff]/.test(bytes) || utf8Text(bytes) !== bytes);
}

/** `Secret/name/key` → the objects whose containers read it as a variable. */
function variableReaders(around: Surroundings): ReadonlyMap<string, readonly Finding['object'][]> {
  return grouped(
    kindsWithPods.flatMap((kind) => around.ofKind(kind)),
    (object) =>
      (workloadOf(object)?.containers ?? [])
        .flatMap(({ container }) => dataEntriesOf(container))
        .map((entry) => `${entry.object.kind}/${entry.object.name}/${entry.type === 'key' ? entry.key : ALL_KEYS}`),
  );
}
