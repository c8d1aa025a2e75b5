// Validates a container's own restart policy and its rules. Without the gate ContainerRestartRules, they were dropped
// before.
// Models pkg/apis/core/validation validateContainerRestartPolicy and validateInitContainerRestartPolicy.
import { forbidden, notSupported, required, tooLong, tooMany } from '../../../shared/errors/field-errors.ts';
import type { Errors } from '../../../shared/validation/common-rules.ts';
import type { Container } from '../spec/container.ts';
import { allows, type WriteRules } from '../spec/used-features.ts';

const POLICIES = ['Always', 'Never', 'OnFailure'];
const OPERATORS = ['In', 'NotIn'];
const MAX_RULES = 20;
const MAX_EXIT_CODES = 255;
const NEEDS_POLICY = 'must specify restartPolicy when restart rules are used';

export function validateRestartRules(errors: Errors, at: string, container: Container, write: WriteRules): void {
  const { restartPolicy, restartPolicyRules: rules = [] } = container;
  if (restartPolicy === undefined && rules.length === 0) return;
  if (restartPolicy === undefined) errors.push(required(`${at}.restartPolicy`, NEEDS_POLICY));
  else if (!POLICIES.includes(restartPolicy)) errors.push(notSupported(`${at}.restartPolicy`, restartPolicy, POLICIES));
  const isReworded = write.release.has('RestartRuleErrorsReworded');
  const limit = (field: string, { length }: readonly unknown[], max: number): void => {
    if (length > max) errors.push(isReworded ? tooMany(field, length, max) : tooLong(field, max));
  };
  limit(`${at}.restartPolicyRules`, rules, MAX_RULES);
  const actions = allows(write, 'RestartAllContainersOnContainerExits')
    ? ['Restart', 'RestartAllContainers']
    : ['Restart'];
  for (const [index, { action = '', exitCodes }] of rules.entries()) {
    const here = `${at}.restartPolicyRules[${index}]`;
    const { operator = '', values = [] } = exitCodes ?? {};
    if (!actions.includes(action))
      errors.push(notSupported(`${here}.action`, action, isReworded ? actions : ['Restart']));
    if (exitCodes === undefined) errors.push(required(`${here}.exitCodes`, 'must be specified'));
    else if (!OPERATORS.includes(operator))
      errors.push(notSupported(`${here}.exitCodes.operator`, operator, OPERATORS));
    limit(`${here}.exitCodes.values`, values, MAX_EXIT_CODES);
  }
}

export function validateInitRestartRules(errors: Errors, at: string, container: Container, write: WriteRules): void {
  const { restartPolicy, restartPolicyRules: rules = [] } = container;
  if (restartPolicy === undefined) {
    if (rules.length > 0 && write.release.has('InitRestartRulesNeedPolicy'))
      errors.push(required(`${at}.restartPolicy`, NEEDS_POLICY));
  } else if (restartPolicy === 'Always' && rules.length > 0 && !allows(write, 'RestartAllContainersOnContainerExits')) {
    errors.push(
      forbidden(
        `${at}.restartPolicyRules`,
        'restartPolicyRules are not allowed for init containers with restart policy Always',
      ),
    );
  } else validateRestartRules(errors, at, container, write);
}
