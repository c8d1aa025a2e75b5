// Reads an audit policy, and finds the rule for a request. Models apiserver/pkg/audit/policy and
// pkg/apis/audit/validation.
import {
  type FieldError,
  invalid,
  notSupported,
  printFieldErrors,
  required,
} from '../../../api/shared/errors/field-errors.ts';
import { dns1123Subdomain } from '../../../api/shared/names/names.ts';
import type { Access } from '../../apiserver/authz/access.ts';
import { defineSettings } from '../../client/settings/table.ts';
import { decodeDocument } from '../documents.ts';

type Names = readonly string[] | undefined;

interface Omissions {
  readonly omitStages?: Names;
  readonly omitManagedFields?: boolean;
}

export interface AuditPolicy extends Omissions {
  readonly rules?: readonly AuditRule[];
  /** The API server only warns about unknown fields. */
  readonly warning?: string | undefined;
}

interface AuditRule
  extends Omissions,
    Partial<Record<'users' | 'userGroups' | 'verbs' | 'namespaces' | 'nonResourceURLs', Names>> {
  readonly level?: string;
  readonly resources?: readonly GroupResources[];
}

interface GroupResources {
  readonly group?: string;
  readonly resources?: Names;
  readonly resourceNames?: Names;
}

const LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse'];
const STAGES = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'];

export const auditPolicyFields = defineSettings({
  program: 'kube-apiserver',
  kind: 'Policy',
  takesEffect: `
    metadata:map omitStages:strings omitManagedFields:bool rules[].level rules[].users:strings rules[].userGroups:strings
    rules[].verbs:strings rules[].namespaces:strings rules[].nonResourceURLs:strings rules[].omitStages:strings
    rules[].omitManagedFields:bool rules[].resources[].group rules[].resources[].resources:strings rules[].resources[].resourceNames:strings`,
  notSimulated: '',
});

const TYPE = {
  table: auditPolicyFields,
  apiVersions: ['audit.k8s.io/v1'],
  scheme: 'pkg/audit/scheme.go:30',
  goTypes: { rules: 'PolicyRule', 'rules.resources': 'GroupResources' },
};

/** Returns the error as a text. */
export function readAuditPolicy(text: string): AuditPolicy | string {
  const decoded = decodeDocument<AuditPolicy>(TYPE, text);
  if (typeof decoded === 'string') return `failed decoding: ${decoded}`;
  const { rules = [], omitStages } = decoded.value;
  const errors = [
    ...stageErrors('omitStages', omitStages),
    ...rules.flatMap((rule, index) => ruleErrors(`rules[${index}]`, rule)),
  ];
  if (errors.length > 0) return printFieldErrors(errors);
  return rules.length === 0
    ? 'loaded illegal policy with 0 rules'
    : { ...decoded.value, warning: decoded.strictProblem };
}

/** The first rule that matches. */
export function ruleFor({ rules = [] }: AuditPolicy, access: Access): AuditRule | undefined {
  return rules.find(({ users, userGroups = [], verbs, namespaces = [], resources = [], nonResourceURLs = [] }) => {
    if (!allows(users, access.user.name) || !allows(verbs, access.verb)) return false;
    if (userGroups.length > 0 && !userGroups.some((group) => access.user.groups.includes(group))) return false;
    if (namespaces.length + resources.length > 0) {
      const isNamed = resources.length === 0 || resources.some((each) => names(each, access));
      return access.isResource && allows(namespaces, access.namespace) && isNamed;
    }
    const isPath = (url: string): boolean =>
      url.endsWith('*') ? access.path.startsWith(url.slice(0, -1)) : url === access.path;
    return nonResourceURLs.length === 0 || (!access.isResource && nonResourceURLs.some(isPath));
  });
}

function allows(list: Names = [], value: string): boolean {
  return list.length === 0 || list.includes(value);
}

function names({ group = '', resources = [], resourceNames }: GroupResources, access: Access): boolean {
  if (group !== access.group) return false;
  const { resource, subresource, name } = access;
  const forms = [
    '*',
    `${resource}/*`,
    ...(subresource === '' ? [resource] : [`${resource}/${subresource}`, `*/${subresource}`]),
  ];
  return resources.length === 0 || (allows(resourceNames, name) && resources.some((each) => forms.includes(each)));
}

function stageErrors(path: string, stages: Names = []): readonly FieldError[] {
  return stages.flatMap((stage, index) =>
    STAGES.includes(stage) ? [] : [invalid(`${path}[${index}]`, stage, `allowed stages are ${STAGES.join()}`)],
  );
}

function ruleErrors(
  path: string,
  { level = '', nonResourceURLs: urls = [], resources = [], namespaces = [], omitStages }: AuditRule,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (!LEVELS.includes(level))
    errors.push(level === '' ? required(`${path}.level`) : notSupported(`${path}.level`, level, LEVELS));
  for (const [index, url] of urls.entries()) {
    const place = `${path}.nonResourceURLs[${index}]`;
    if (url !== '*' && !url.startsWith('/'))
      errors.push(invalid(place, url, "non-resource URL rules must begin with a '/' character"));
    if (url.slice(0, -1).includes('*'))
      errors.push(invalid(place, url, "non-resource URL wildcards '*' must be the final character of the rule"));
  }
  for (const { group = '', resources: plurals = [], resourceNames = [] } of resources) {
    const problems = group === '' ? [] : dns1123Subdomain(group);
    if (problems.length > 0) errors.push(invalid(`${path}.resources.group`, group, problems.join(',')));
    if (resourceNames.length > 0 && plurals.length === 0)
      errors.push(
        invalid(`${path}.resources.resourceNames`, resourceNames, 'using resourceNames requires at least one resource'),
      );
  }
  errors.push(...stageErrors(`${path}.omitStages`, omitStages));
  if (urls.length > 0 && resources.length + namespaces.length > 0)
    errors.push(
      invalid(`${path}.nonResourceURLs`, urls, 'rules cannot apply to both regular resources and non-resource URLs'),
    );
  return errors;
}
