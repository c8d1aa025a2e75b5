// `kubectl create namespace`, and the objects that limit or rank pods: `quota`, `poddisruptionbudget` and
// `priorityclass`.
import { fail } from '../cli/errors.ts';
import { intOrString, quantitiesOf, selectorOf } from '../write/flag-values.ts';
import { defineGenerator } from './generator.ts';

export const namespace = defineGenerator({
  name: 'namespace',
  aliases: ['ns'],
  plural: 'namespaces',
  summary: 'Create a namespace with the specified name',
  errorPrefix: '',
  build: () => ({}),
});

export const quota = defineGenerator({
  name: 'quota',
  aliases: ['resourcequota'],
  plural: 'resourcequotas',
  summary: 'Create a quota with the specified name',
  usage: 'NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2]',
  example: 'kubectl create quota small --hard=pods=5,requests.cpu=1',
  flags: {
    hard: { type: 'string', help: 'The limits, such as pods=5,memory=1Gi.' },
    scopes: { type: 'string', help: 'The scopes of the pods that count, such as BestEffort.' },
  },
  build({ flags }) {
    const scopes = flags.scopes === '' ? [] : flags.scopes.split(',');
    if (scopes.includes('')) fail('invalid resource quota scope ""');
    return { spec: { hard: quantitiesOf(flags.hard), scopes } };
  },
});

export const podDisruptionBudget = defineGenerator({
  name: 'poddisruptionbudget',
  aliases: ['pdb'],
  plural: 'poddisruptionbudgets',
  summary: 'Create a pod disruption budget with the specified name',
  usage: 'NAME --selector=SELECTOR --min-available=N',
  errorPrefix: 'failed to create poddisruptionbudgets: ',
  flags: {
    selector: { type: 'string', help: 'The labels of the pods that the budget protects.' },
    'min-available': { type: 'string', help: 'The number or percentage of pods that must stay available.' },
    'max-unavailable': { type: 'string', help: 'The number or percentage of pods that may be unavailable.' },
  },
  build({ flags }) {
    const given = (['min-available', 'max-unavailable'] as const).filter((name) => flags[name] !== '');
    if (flags.selector === '') fail('a selector must be specified');
    const name = given[0] ?? fail('one of min-available or max-unavailable must be specified');
    if (given.length > 1) fail('min-available and max-unavailable cannot be both specified');
    if (!/^\d+%?$/.test(flags[name])) fail(`invalid format specified for ${name}`);
    const field = name === 'min-available' ? 'minAvailable' : 'maxUnavailable';
    return { spec: { selector: selectorOf(flags.selector), [field]: intOrString(flags[name]) } };
  },
});

export const priorityClass = defineGenerator({
  name: 'priorityclass',
  aliases: ['pc'],
  plural: 'priorityclasses',
  summary: 'Create a priority class with the specified name',
  usage: 'NAME --value=VALUE --global-default=BOOL',
  flags: {
    value: { type: 'int', help: 'The priority. A higher number is more important.' },
    description: { type: 'string', help: 'When to use the class.' },
    'global-default': { type: 'boolean', help: 'Use the class for pods that name none.' },
    'preemption-policy': { type: 'string', default: 'PreemptLowerPriority', help: 'PreemptLowerPriority or Never.' },
  },
  build: ({ flags }) => ({
    value: flags.value,
    description: flags.description,
    globalDefault: flags['global-default'],
    preemptionPolicy: flags['preemption-policy'],
  }),
});
