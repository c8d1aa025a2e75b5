// Explains a value that breaks a rule of its kind. The table has the rules whose own words do not say what to do.
import { fieldAt } from '../../../api/field-lookup.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { parseIp, parseCidr, printCidr, printIp } from '../../../base/text/ip.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, entriesAt, itemPaths, nameOf } from '../assist/known-objects.ts';
import { usualValues } from '../assist/usual-values.ts';
import { quotedValue, SELECTOR_MISMATCH } from './consequences.ts';
import { allowedValues } from './intents.ts';
import type { Mistake } from './mistake-types.ts';
import { nameSentence } from './name-sentences.ts';
import { detailOf, plainRule } from './plain-rule.ts';
import { placeholderSentence } from './type-sentences.ts';
import { choices, code, faultAndRepair, itemNoun, lastKey, subjectOf, VISIBLE_LENGTH } from './words.ts';
import { isImmutable, recreationAdvice } from '../../../base/text/immutable-field.ts';
import { adviceSentence } from '../../../base/text/repair-harm.ts';

interface Broken extends Mistake {
  readonly subject: string;
  /** The value, if it is a single one. */
  readonly text: string;
}

type Sentence = string | ((broken: Broken, ...groups: string[]) => string | undefined);

const RULES: readonly (readonly [detail: RegExp, sentence: Sentence])[] = [
  [SELECTOR_MISMATCH, selectorSentence],
  [/^empty selector/, 'The selector is empty. Put the labels of the pod template under `matchLabels`.'],
  [/`selector` not auto-generated/, 'Remove `selector`. A Job creates its own, unless it has `manualSelector: true`.'],
  [
    /range of valid ports is (\d+)-(\d+)/,
    ({ subject }, low, high) => `${subject} must be between ${low} and ${high}. Remove it to get a free port.`,
  ],
  [
    /provided (port|IP) is already allocated/,
    ({ subject }, what) => `Another Service has this ${what}. Choose another, or remove ${subject}.`,
  ],
  [
    /^may not be used when `type` is 'ClusterIP'/,
    ({ subject }) => `${subject} needs \`type: NodePort\` in \`spec\`. Set that type, or remove this line.`,
  ],
  [
    /^may not be set to 'None' for (\w+)/,
    (_, type) => `Remove \`clusterIP: None\`. A ${type} Service cannot be headless.`,
  ],
  [
    /^must be less than or equal to \S+ limit of (\S+)/,
    (_, limit) => `This request is above its limit. Lower it to ${code(limit)}, or raise the limit.`,
  ],
  [/^must be equal to \S+ limit of (\S+)/, (_, limit) => `This request must equal its limit. Write ${code(limit)}.`],
  [/^Limit must be set/, 'Add the same amount under `limits`. GPUs and huge pages need a limit.'],
  [/^must be a standard resource/, resourceSentence],
  [/^must contain at least one letter/, portSentence],
  [
    /^a valid percent string/,
    ({ subject }) => `${subject} takes a number without quotes, or a percentage like \`25%\`.`,
  ],
  [/^a wildcard DNS-1123/, 'Write a wildcard like `*.example.com`, or remove the host to match all hosts.'],
  [/^must be a DNS name, not an IP/, 'A host cannot be an IP address. Write a DNS name, or remove `host`.'],
  [
    /^must be an absolute path|^must start with (?:a '\/'|slash)/,
    ({ subject, text }) =>
      faultAndRepair(`${subject} must start with a slash.`, `Write ${code(`/${text.replace(/^\.\//, '')}`)}.`),
  ],
  [/^must be a relative path/, ({ subject }) => `${subject} must be a relative path. Remove the \`/\` at its start.`],
  [
    /^must be a valid CIDR/,
    ({ text }) =>
      faultAndRepair(
        `${code(text)} is not an address range.`,
        /^(?:\d+\.){3}\d+$/.test(text) ? `Write ${code(`${text}/32`)}.` : 'Write one like `10.0.0.0/24`.',
      ),
  ],
  [/^must not (?:have leading 0s|have bits set|\w+ an IPv4-mapped)/, addressSentence],
  [
    /^must be a valid IP address/,
    ({ text }) => (/^none$/i.test(text) ? 'For a headless Service, write `None` with a capital N.' : undefined),
  ],
  [
    /between 0 and 0777/,
    ({ text }) =>
      `A file mode is octal and starts with 0. Write ${code(/^[0-7]{3}$/.test(text) ? `0${text}` : '0644')}.`,
  ],
  [/^must be unique$/, duplicateSentence],
  [
    /^must specify a handler type/,
    ({ subject, path }) =>
      `${subject} needs an action. Add \`httpGet\`, \`exec\` or \`${lastKey(path).endsWith('Probe') ? 'tcpSocket' : 'sleep'}\` under it.`,
  ],
  [/^must specify a volume type/, 'Add the source of this volume, such as `hostPath`, `nfs` or `csi`.'],
  [
    /^may not specify more than 1 (volume|handler)/,
    ({ subject }, what) =>
      `Remove ${subject.replace(/^This.*/, 'one')} or the other ${what === 'volume' ? 'source. A volume has only one' : 'action. Only one is allowed'}.`,
  ],
  [
    /^may not be specified when `value` is not empty/,
    'A variable takes either `value` or `valueFrom`. Remove one of them.',
  ],
  [/^may not have more than one field/, 'Give each source its own list item. One item cannot have several.'],
  [/^must specify one of: (.*)/, (_, names) => `Add one of ${names}.`],
  [
    /^(\w+) and (\w+) (?:cannot be both set|can not be specified simultaneously)/,
    (_, one, other) => `Set either ${code(one)} or ${code(other)}. Remove one of them.`,
  ],
  [/^cannot set both port name/, 'A port takes either `name` or `number`. Remove one of them.'],
  [/^port name or number is required/, 'Add the port under `service`, such as `port: {number: 80}`.'],
  [/^resource or service backend is required/, 'Add `service: {name: …, port: {number: 80}}` under `backend`.'],
  [
    /^must specify a peer/,
    'Add `podSelector`, `namespaceSelector` or `ipBlock`. To select all, write `{}` after a selector.',
  ],
  [/^may not specify both ipBlock/, 'Give `ipBlock` its own list item, apart from the selectors.'],
  [/^must set either a target raw value/, 'Add `averageUtilization` or `averageValue` under `target`.'],
  [/^may not set both a target raw value/, 'Set either `averageUtilization` or `averageValue`. Remove one of them.'],
  [
    /^must populate the given metric source only/,
    ({ subject }) => `${subject} does not fit this metric's \`type\`. Remove it, or change the type.`,
  ],
  [/^value must be empty when `operator`/, '`Exists` takes no `value`. Remove the value, or write `operator: Equal`.'],
  [
    /^operator must be Exists when `key`/,
    'Add a `key` to this toleration, or write `operator: Exists` to match all taints.',
  ],
  [
    /^Local volume requires node affinity/,
    'Add `nodeAffinity.required.nodeSelectorTerms`. A local volume must name its node.',
  ],
  [
    /^not a valid selector operator|^error converting fieldPath/,
    (broken) =>
      choiceSentence(broken, [
        ...(fieldAt(broken.kind, broken.path)?.values ?? []),
        ...usualValues('', dotted(broken.path)),
      ]),
  ],
  [
    /^must be spec\.names\.plural/,
    ({ object }) =>
      faultAndRepair(
        'A CRD is named after its plural and group.',
        `Write ${code(`${stringAt(valueAt(object, ['spec', 'names']), 'plural') ?? 'PLURAL'}.${stringAt(valueAt(object, ['spec']), 'group') ?? 'GROUP'}`)}.`,
      ),
  ],
  [/^must have exactly one version marked/, 'Set `storage: true` in exactly one item of `versions`.'],
  [
    /^expected exactly 5 fields, found (\d+)/,
    (_, count) =>
      `A schedule has 5 fields, not ${count}. Write minute, hour, day, month and weekday, as in \`0 3 * * *\`.`,
  ],
  [
    /^\w+ of range \((\d+)\) (above|below) \w+ \((\d+)\)/,
    (_, found, side, limit) =>
      `${code(found)} is out of range. That field of a schedule must be at ${side === 'above' ? 'most' : 'least'} ${limit}.`,
  ],
  [
    /^failed to parse int from (\S*):/,
    (_, part) =>
      `Replace ${part === '' ? 'the incomplete field' : code(part, 20)} in the schedule with a number, \`*\`, \`1-5\` or \`*/5\`.`,
  ],
  [/^unrecognized descriptor/, 'Write `@hourly`, `@daily`, `@weekly`, `@monthly`, `@yearly` or five fields.'],
  [/^unknown time zone/, ({ text }) => `${code(text, 24)} is not a time zone. Write a name like \`Europe/Paris\`.`],
  [
    /^invalid character|^unexpected end of JSON input|^json: cannot unmarshal/,
    ({ subject }) => `${subject} must hold a valid JSON object.`,
  ],
  [/accessor error/, ({ subject }) => `${subject} does not have the type that the CRD's \`scale\` subresource needs.`],
  [/^must be `spec\.version/, 'Name an APIService after its version and group, as in `v1.example.com`.'],
  [/^failed rule: (.*)/, ({ subject }, rule) => `${subject} must satisfy ${code(rule, 200)}.`],
  [/^either `defaultBackend` or `rules`/, 'Add `rules` or `defaultBackend` under `spec`.'],
  [/^apiVersion must specify API group/, 'Set the `apiVersion` of the target, such as `apps/v1`.'],
  [/^cannot use (?:both timeZone field and )?TZ/, 'Remove the time zone from `schedule`, and set it in `timeZone`.'],
  [/^activeDeadlineSeconds in/, 'Remove `activeDeadlineSeconds`. Only the pods of a Job can have a deadline.'],
  [
    /^cannot set `allowPrivilegeEscalation` to false and (.*)/,
    (_, other) =>
      `Remove \`allowPrivilegeEscalation: false\` or ${code(other.includes('privileged') ? 'privileged: true' : 'CAP_SYS_ADMIN')}. They contradict each other.`,
  ],
  [
    /^cannot set to true, set x-kubernetes/,
    'Remove this, and set `x-kubernetes-preserve-unknown-fields: true` in the schema.',
  ],
  [/^namespaced rules cannot apply/, 'Remove `nonResourceURLs`, or use a ClusterRole.'],
  [/^when (`.*)/, ({ subject }, condition) => `${subject} cannot be set when ${condition}.`],
  [/^must be 1$/, ({ subject }) => `${subject} must be 1 here.`],
  [
    /in body should match '/,
    ({ subject, text }) =>
      `${code(text, 24)} does not match the pattern in the CRD. Correct ${subject.replace(/^This/, 'this')}.`,
  ],
  [/in body must be of type ([\w-]+): /, ({ subject }, format) => `${subject} must have the format ${code(format)}.`],
  [/must be of type \w+ with format \w+/, ({ subject }) => `${subject} is out of range. Write a number closer to 0.`],
  [
    /must validate (at least one|one and only one|all the) schema/,
    ({ subject }, count) =>
      `${subject} must fit ${count === 'all the' ? 'all' : count} of the forms that the CRD lists.`,
  ],
];

export function ruleSentence(mistake: Mistake): string {
  const { finding, path } = mistake;
  const broken = brokenOf(mistake);
  if (finding.reason === 'FieldValueDuplicate') return duplicateSentence(broken);
  if (finding.reason === 'FieldValueNotFound' && /\.volume(?:Mounts|Devices)\.name$/.test(dotted(path)))
    return mountSentence(broken);
  return (
    choiceSentence(broken, allowedValues(finding.message)) ??
    (valueAt(mistake.object, path) === quotedValue(mistake)
      ? placeholderSentence(broken.text, 'a real value')
      : undefined) ??
    knownRule(mistake) ??
    nameSentence(mistake) ??
    plainRule(mistake)
  );
}

export function knownRule(mistake: Mistake): string | undefined {
  const detail = detailOf(mistake);
  if (mistake.kind.custom === undefined && isImmutable({ message: detail })) return immutableSentence(mistake);
  for (const [pattern, sentence] of RULES) {
    const match = pattern.exec(detail);
    if (match !== null) return typeof sentence === 'string' ? sentence : sentence(brokenOf(mistake), ...match.slice(1));
  }
  return undefined;
}

function immutableSentence({ kind: { kind }, path }: Mistake): string {
  const subject = dotted(path) === 'spec' ? `Most of a ${kind}` : subjectOf(path);
  return `${subject} cannot be changed. ${adviceSentence(recreationAdvice(kind))}`;
}

export function missingSelectorSentence(object: unknown): string {
  const labels = entriesAt(object, ['spec', 'template', 'metadata', 'labels']);
  if (labels.length === 0)
    return `Add \`selector.matchLabels\`, and the same labels in \`template.metadata.labels\`, such as ${code(`app: ${nameOf(object)}`)}.`;
  const exact = `Add \`selector: {matchLabels: {${labelsText(labels)}}}\` to \`spec\`.`;
  return exact.length <= VISIBLE_LENGTH
    ? exact
    : 'Add `selector.matchLabels` to `spec`, with the labels of the pod template.';
}

function labelsText(labels: readonly (readonly [string, unknown])[]): string {
  return labels
    .map(
      ([key, value]) =>
        `${key}: ${typeof value === 'string' && /^(?!true$|false$)[a-z]/i.test(value) ? value : JSON.stringify(value)}`,
    )
    .join(', ');
}

/** The labels that the selector demands and the template lacks. */
export function unmatchedLabels({ kind, object, path }: Mistake): readonly (readonly [string, unknown])[] {
  const selector = [
    ...path.slice(0, -3),
    'selector',
    ...(kind.kind === 'ReplicationController' ? [] : ['matchLabels']),
  ];
  return entriesAt(object, selector).filter(([key, value]) => valueAt(object, [...path, key]) !== value);
}

function brokenOf(mistake: Mistake): Broken {
  const value = valueAt(mistake.object, mistake.path);
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : (quotedValue(mistake) ?? '');
  return { ...mistake, subject: subjectOf(mistake.path), text };
}

function choiceSentence(
  { subject, text, finding, path, object, kind }: Broken,
  allowed: readonly string[],
): string | undefined {
  if (finding.message.endsWith('supported values: ""')) return `Remove ${subject}. It must be empty here.`;
  if (allowed.length === 0) return undefined;
  // The server reports the `type` of a strategy at the strategy itself.
  const type = stringAt(valueAt(object, path), 'type');
  if (type !== undefined) return faultAndRepair(`\`type\` cannot be ${code(type, 32)}.`, `Write ${choices(allowed)}.`);
  if (valueAt(object, path) === undefined) return `Set ${subject} to ${choices(allowed)}.`;
  if (path.at(-1) === 'restartPolicy' && allowed.join() === 'Always' && /^(?:Never|OnFailure)$/.test(text))
    return `A ${kind.kind} always restarts its pods. Write \`Always\`, or use a Job.`;
  if (path.at(-1) === 'protocol' && allowed.includes('TCP') && /^(?:https?|grpc|tls|wss?)$/i.test(text))
    return `${code(text)} runs on top of TCP. Write \`TCP\`.`;
  const near = nearestName(text, allowed);
  return faultAndRepair(
    `${subject} cannot be ${code(text, 32)}.`,
    `Write ${near === undefined ? choices(allowed) : code(near)}.`,
  );
}

function selectorSentence(broken: Broken): string {
  const { object, path } = broken;
  if (!valueAt(object, [...path.slice(0, -3), 'selector'])) return missingSelectorSentence(object);
  const lacking = unmatchedLabels(broken);
  if (lacking.length === 0) return expressionSentence(broken);
  const labels = listed(lacking.map((label) => code(labelsText([label]))));
  if (!isMap(valueAt(object, path))) return `Add ${labels} to \`template.metadata.labels\`, to match the selector.`;
  const isDifferent = lacking.some(([key]) => valueAt(object, [...path, key]) !== undefined);
  return faultAndRepair("The pod's labels must match the selector.", `${isDifferent ? 'Write' : 'Add'} ${labels}.`);
}

function expressionSentence({ object, path }: Broken): string {
  for (const item of itemPaths(object, [...path.slice(0, -3), 'selector', 'matchExpressions'])) {
    const [key = '', operator] = ['key', 'operator'].map((name) => stringAt(valueAt(object, item), name));
    const values = itemPaths(object, [...item, 'values']).map((each) => valueAt(object, each));
    const label = valueAt(object, [...path, key]);
    const isPresent = values.length > 0 ? values.includes(label) : label !== undefined;
    if (isPresent === (operator === 'In' || operator === 'Exists')) continue;
    return isPresent
      ? `Remove the label ${code(key)}. The selector's \`matchExpressions\` exclude it.`
      : `Set the label ${code(values.length > 0 ? labelsText([[key, values[0]]]) : key)}. The selector's \`matchExpressions\` require it.`;
  }
  return "Change these labels or `selector`, so that the selector matches the template's pods.";
}

function mountSentence({ object, path, text }: Broken): string {
  const namesAt = (list: readonly (string | number)[], ...inner: string[]): readonly string[] =>
    itemPaths(object, list).flatMap((item) => stringAt(valueAt(object, [...item, ...inner]), 'name') ?? []);
  const names = [
    ...namesAt([...path.slice(0, -5), 'volumes']),
    ...namesAt(['spec', 'volumeClaimTemplates'], 'metadata'),
  ];
  if (names.length === 0) return `Add a volume named ${code(text)} to the pod's \`volumes\`, next to \`containers\`.`;
  const mounted = namesAt(path.slice(0, -2));
  const unused = names.filter((name) => !mounted.includes(name));
  const near = nearestName(text, unused);
  const repair =
    unused.length === 0
      ? "Add this volume to the pod's `volumes`."
      : `Write ${choices(near === undefined ? unused : [near])}, or add the volume.`;
  return faultAndRepair(`No volume is named ${code(text)}.`, repair);
}

function duplicateSentence({ path, text, subject }: Broken): string {
  if (dotted(path) === 'spec.ports') return 'Another port has the same `port` and `protocol`. Change the number.';
  const item = path.findLastIndex((step) => typeof step === 'number');
  if (item < 0) return `${subject} has ${text === '' ? 'an item' : code(text, 24)} twice. Remove one.`;
  if (item === path.length - 1) return `${subject} repeats an earlier one. Change it, or remove it.`;
  return `Another ${itemNoun(path.slice(0, item))} has the same ${subject}. Change it, or remove one of them.`;
}

function portSentence({ path, text }: Broken): string | undefined {
  if (!/^\d+$/.test(text)) return undefined;
  if (path.at(-1) === 'name') return `The name of a port needs a letter. Write ${code(`port-${text}`)}.`;
  return `Write ${code(text)} without quotes. In quotes, it is the name of a port.`;
}

function resourceSentence({ path, kind }: Broken): string {
  const usual = ['cpu', 'memory', 'ephemeral-storage'];
  const names =
    kind.kind === 'ResourceQuota'
      ? ['pods', ...usual.flatMap((name) => [`requests.${name}`, `limits.${name}`])]
      : usual;
  const written = lastKey(path);
  const near = written === 'gpu' ? 'nvidia.com/gpu' : nearestName(written, names);
  return faultAndRepair(
    `${code(written)} is not a resource here.`,
    `Write ${choices(near === undefined ? names : [near])}.`,
  );
}

function addressSentence({ text }: Broken): string | undefined {
  const [ip, range] = [parseIp(text), parseCidr(text)];
  const plain = range === undefined ? ip && printIp(ip) : printCidr(range);
  return (
    plain &&
    faultAndRepair(
      `${code(text)} is ambiguous.`,
      `Write ${code(plain)}${range === undefined ? '' : ' for the whole range'}.`,
    )
  );
}
