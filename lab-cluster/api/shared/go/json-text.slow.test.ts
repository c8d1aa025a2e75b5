// Tests that answers are written like Go's encoder writes them, whatever the order of an object's fields is.
import { describe, expect, it, test } from 'vitest';
import { parse } from 'yaml';
import { isPlainObject } from '../object/plain-object.ts';
import { pathOf } from '../../kind.ts';
import { kinds } from '../../registry.ts';
import { goStructNames } from '../schema/go-types.ts';
import { structOf } from '../schema/schema-types.ts';
import type { KubeObject } from '../object/object.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { comparableText } from '../../../testing/oracle/comparable-body.ts';
import { minimalObject } from '../../../testing/fixtures/minimal-objects.ts';
import { orderDifferences } from '../../../testing/oracle/key-order.ts';
import { readRecording } from '../../../testing/oracle/oracle-golden.ts';
import { fieldOrder } from './field-order.ts';
import { indentedText, isTypedList, objectText } from './json-text.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const DRY = { dryRun: 'All' };

/** Reverses the order of fields in every object of a value. */
function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (!isPlainObject(value)) return value;
  const entries = Object.entries(value).map(([key, part]) => [key, reversed(part)] as const);
  return Object.fromEntries(entries.toReversed());
}

function textOf(answer: { readonly body: object | undefined }): string {
  return comparableText(objectText(answer.body ?? {}));
}

describe('the order of keys', () => {
  test('is defined for every field of every type', () => {
    const types = goStructNames();
    expect(types.length).toBeGreaterThan(400);
    const missing = types.flatMap((type) =>
      Object.keys(structOf(type)?.fields ?? {}).flatMap((field) =>
        fieldOrder(type).includes(field) ? [] : [`${type}.${field}`],
      ),
    );
    expect(missing).toEqual([]);
  });

  const lab = createApiLab();
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });

  test('is that of Go’s structs, and alphabetical in labels and data', () => {
    const sent = {
      data: { b: '1', a: '2' },
      metadata: { labels: { z: '', y: '' }, name: 'ordered' },
      kind: 'ConfigMap',
      apiVersion: 'v1',
    };
    expect(textOf(lab.post(MAPS, sent)).replace(/,"managedFields".*?\}\]/, '')).toBe(
      '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"ordered","namespace":"default","uid":"<uid>",' +
        '"resourceVersion":"<version>","creationTimestamp":"<time>","labels":{"y":"","z":""}},"data":{"a":"2","b":"1"}}',
    );
  });

  test('is alphabetical for numeric keys too', () => {
    const { body } = lab.post(MAPS, { metadata: { name: 'numbers' }, data: { a: '', '10': '', '9': '' } }, DRY);
    expect(objectText(body ?? {})).toContain('"data":{"10":"","9":"","a":""}');
  });

  test('does not depend on the order that the client sent', () => {
    const stored = kinds.filter(({ computed }) => computed !== true);
    for (const kind of stored) {
      const least = minimalObject(kind.group, kind.version, kind.kind);
      const path = pathOf(kind, kind.namespaced ? 'default' : undefined);
      const [one, other] = [lab.post(path, least, DRY), lab.post(path, reversed(least), DRY)];
      expect(other.code, kind.kind).toBe(one.code);
      expect(textOf(other)).toBe(textOf(one));
      expect(textOf(one)).toMatch(/^\{"kind":"\w+","apiVersion":"[\w./]+","metadata":\{/);
    }
    expect(stored.length).toBeGreaterThan(45);
  });

  test('equals the recorded order when recorded manifests are sent with reversed fields', () => {
    const created = readRecording().cases.filter(({ status, method }) => status === 201 && method === 'POST');
    const answered = created.flatMap(({ id, path, body, response }) => {
      const [place = ''] = path.replace('/namespaces/golden/', '/namespaces/default/').split('?');
      const answer = lab.post(place, reversed(parse(body ?? '', { version: '1.1' })), DRY);
      // Some cases need objects that earlier ones created.
      return answer.code === 201
        ? [{ id, differences: orderDifferences(response, JSON.parse(textOf(answer)), '') }]
        : [];
    });
    expect(answered.filter(({ differences }) => differences.length > 0)).toEqual([]);
    expect(answered.length).toBeGreaterThan(20);
  });

  test('stays as sent in the data of a ControllerRevision', () => {
    const revision = { metadata: { name: 'r' }, revision: 1, data: { spec: { b: 1, a: 2 } } };
    expect(textOf(lab.post('/apis/apps/v1/namespaces/default/controllerrevisions', revision, DRY))).toContain(
      '"data":{"spec":{"b":1,"a":2}}',
    );
  });

  test('also applies to the objects in the rows of a Table', () => {
    lab.post(MAPS, { metadata: { labels: { b: '', a: '' }, name: 'row' } });
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
    const table = textOf(lab.ask({ method: 'GET', path: `${MAPS}/row`, headers: { accept } }));
    expect(table).toContain(
      '"rows":[{"cells":["row",0,"0s"],"object":{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1",' +
        '"metadata":{"name":"row","namespace":"default","uid":"<uid>","resourceVersion":"<version>","creationTimestamp":"<time>",' +
        '"labels":{"a":"","b":""}',
    );
  });
});

test('events of the audit log have ordered keys, also in the sent object and the answer', () => {
  const events: object[] = [];
  const lab = createApiLab({ onAudit: (event) => events.push(event) });
  lab.post(MAPS, { data: { b: '', a: '' }, metadata: { name: 'audited' } });
  const lines = events.map((event) => objectText(event));
  expect(lines.find((line) => line.includes('"audited"'))).toMatch(
    /^\{"kind":"Event","apiVersion":"audit.k8s.io\/v1","level":.*"requestObject":\{"kind":"ConfigMap",.*"data":\{"a":"","b":""\}\},"responseObject":\{"kind":"ConfigMap",.*"stageTimestamp":/,
  );
});

describe('a text', () => {
  const lab = createApiLab();
  const dataOf = (value: string): string => {
    const { body } = lab.post(MAPS, `{"metadata":{"name":"text"},"data":{"k":"${value}"}}`, DRY);
    return /"data":\{"k":"(.*?)"\}/.exec(objectText(body ?? {}))?.[1] ?? '';
  };

  it('has escapes for characters with a meaning in HTML or JavaScript', () => {
    expect(dataOf('a<b>&\u2028\u2029')).toBe('a\\u003cb\\u003e\\u0026\\u2028\\u2029');
  });

  it('has U+FFFD for half of a surrogate pair', () => {
    expect(dataOf('\\ud83d\\ude00 \\ud83d \\ude00 \\\\ud83d \\u00e4')).toBe('😀 \ufffd \ufffd \\\\ud83d ä');
  });

  it('has control characters as Go writes them', () => {
    expect(dataOf('\\b\\f\\n\\u0000\\u007f/\\u0022')).toBe('\\b\\f\\n\\u0000\u007f/\\"');
  });
});

describe('a list', () => {
  it('omits kind and apiVersion of its items, in JSON, indented JSON and YAML', () => {
    const lab = createApiLab();
    lab.post(MAPS, { metadata: { name: 'a' } });
    const list = lab.get(MAPS).body;
    expect(textOf({ body: list })).toMatch(
      /^\{"kind":"ConfigMapList","apiVersion":"v1",.*"items":\[\{"metadata":\{"name":"a",/,
    );
    expect(isTypedList(list as NonNullable<typeof list>)).toBe(true);
    for (const accept of ['application/yaml', 'application/json;pretty=1']) {
      const { items } = parse(lab.ask({ method: 'GET', path: MAPS, headers: { accept } }).raw?.text ?? '') as {
        items: KubeObject[];
      };
      expect(Object.keys(items[0] ?? {})).toEqual(['metadata']);
    }
  });

  it('keeps its order if there is no schema for it', () => {
    const body = { kind: 'ThingList', apiVersion: 'example.com/v1', items: [{ b: '', a: '' }] };
    expect(objectText(body)).toBe(JSON.stringify(body));
  });
});

it('indented JSON has the same content as compact JSON', () => {
  const body = {
    kind: 'ConfigMap',
    apiVersion: 'v1',
    metadata: { name: 'a', labels: {} },
    data: { k: '{[",:\\"]}', l: '' },
    list: [1, []],
  };
  expect(indentedText(body)).toBe(JSON.stringify(body, null, 2));
});
