// Validates containers: names, images, ports and the fields that all types of containers have.
// Models pkg/apis/core/validation validateContainers, validateInitContainers and validateContainerCommon.
import { duplicate, forbidden, invalid, notSupported, required } from '../../../shared/errors/field-errors.ts';
import { dns1123Label, portName, portNumber } from '../../../shared/names/names.ts';
import { type Errors, follow } from '../../../shared/validation/common-rules.ts';
import type { Container, ContainerPort } from '../spec/container.ts';
import { validateResources } from './container-resources.ts';
import { validateEnv, validateEnvFrom } from './environment.ts';
import type { PodContext } from './pod-context.ts';
import { validateLifecycle, validateLivenessProbe, validateReadinessProbe } from './probes.ts';
import { validateInitRestartRules, validateRestartRules } from './restart-rules.ts';
import { validateSecurityContext } from './security-context.ts';
import { validateDevices, validateMounts } from './volume-mounts.ts';

const MESSAGE_POLICIES = ['File', 'FallbackToLogsOnError'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const RESIZABLE = ['cpu', 'memory'];
const RESIZE_POLICIES = ['NotRequired', 'RestartContainer'];

export function validateContainers(
  errors: Errors,
  at: string,
  containers: readonly Container[],
  podContext: PodContext,
): void {
  if (containers.length === 0) {
    errors.push(required(at));
    return;
  }
  const names = new Set<string>();
  for (let index = 0; index < containers.length; index++) {
    const container = containers[index] as Container;
    const here = `${at}[${index}]`;
    validateContainer(errors, here, container, podContext);
    if (names.has(container.name)) errors.push(duplicate(`${here}.name`, container.name));
    names.add(container.name);
    validateLifeOf(errors, here, container, podContext);
    validateRestartRules(errors, here, container, podContext);
  }
  validateHostPorts(errors, at, containers);
}

function validateLifeOf(errors: Errors, at: string, container: Container, { graceSeconds }: PodContext): void {
  if (container.lifecycle !== undefined)
    validateLifecycle(errors, `${at}.lifecycle`, container.lifecycle, graceSeconds);
  if (container.livenessProbe !== undefined)
    validateLivenessProbe(errors, `${at}.livenessProbe`, container.livenessProbe);
  if (container.readinessProbe !== undefined)
    validateReadinessProbe(errors, `${at}.readinessProbe`, container.readinessProbe);
  if (container.startupProbe !== undefined) validateLivenessProbe(errors, `${at}.startupProbe`, container.startupProbe);
}

export function validateInitContainers(
  errors: Errors,
  at: string,
  inits: readonly Container[],
  regular: readonly Container[],
  podContext: PodContext,
): void {
  const names = new Set(regular.map((container) => container.name));
  for (const [index, container] of inits.entries()) {
    const here = `${at}[${index}]`;
    validateContainer(errors, here, container, podContext);
    validateInitRestartRules(errors, here, container, podContext);
    const sidecar = container.restartPolicy === 'Always';
    if (names.has(container.name)) errors.push(duplicate(`${here}.name`, container.name));
    else if (container.name) names.add(container.name);
    // Init containers run one after the other, so they can use the same host ports. Upstream reports index 0 for each
    // of them.
    validateHostPorts(errors, at, [container]);
    if (sidecar) {
      validateLifeOf(errors, here, container, podContext);
      continue;
    }
    for (const field of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      if (container[field] !== undefined) {
        errors.push(forbidden(`${here}.${field}`, 'may not be set for init containers without restartPolicy=Always'));
      }
    }
    if (container.resizePolicy !== undefined)
      validateInitResizePolicy(errors, `${here}.resizePolicy`, container, podContext);
  }
}

function validateInitResizePolicy(
  errors: Errors,
  at: string,
  { resizePolicy = [] }: Container,
  { release, stored }: PodContext,
): void {
  const restartsToResize = (init: Container): boolean =>
    init.restartPolicy !== 'Always' &&
    init.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer') === true;
  if (!release.has('InitContainerResizePolicyChecked') || stored?.initContainers?.some(restartsToResize)) return;
  const rule = "must not be set to 'RestartContainer' for non-sidecar initContainers";
  for (const [index, { restartPolicy }] of resizePolicy.entries())
    if (restartPolicy === 'RestartContainer')
      errors.push(invalid(`${at}[${index}].restartPolicy`, restartPolicy, rule));
}

/** The rules for all types of containers. Models validateContainerCommon. */
export function validateContainer(errors: Errors, at: string, container: Container, podContext: PodContext): void {
  const { name = '', image = '', terminationMessagePolicy = '', imagePullPolicy = '' } = container;
  if (name === '') errors.push(required(`${at}.name`));
  else follow(errors, `${at}.name`, name, dns1123Label);
  if (image === '') errors.push(required(`${at}.image`));
  if (terminationMessagePolicy === '') errors.push(required(`${at}.terminationMessagePolicy`));
  else if (!MESSAGE_POLICIES.includes(terminationMessagePolicy)) {
    errors.push(notSupported(`${at}.terminationMessagePolicy`, terminationMessagePolicy, MESSAGE_POLICIES));
  }
  if (container.ports !== undefined) validatePorts(errors, `${at}.ports`, container.ports);
  if (container.env !== undefined) validateEnv(errors, `${at}.env`, container.env, podContext);
  if (container.envFrom !== undefined) validateEnvFrom(errors, `${at}.envFrom`, container.envFrom);
  if (container.volumeMounts !== undefined) validateMounts(errors, `${at}.volumeMounts`, container, podContext.volumes);
  if (container.volumeDevices !== undefined)
    validateDevices(errors, `${at}.volumeDevices`, container, podContext.volumes);
  validatePullPolicy(errors, `${at}.imagePullPolicy`, imagePullPolicy);
  if (container.resources !== undefined)
    validateResources(errors, `${at}.resources`, container.resources, podContext.claims);
  if (container.resizePolicy !== undefined)
    validateResizePolicy(errors, `${at}.resizePolicy`, container.resizePolicy, podContext);
  if (container.securityContext !== undefined)
    validateSecurityContext(errors, `${at}.securityContext`, container.securityContext, podContext.hostUsers);
}

export function validatePullPolicy(errors: Errors, at: string, policy: string): void {
  if (policy === '') errors.push(required(at));
  else if (!PULL_POLICIES.includes(policy)) errors.push(notSupported(at, policy, PULL_POLICIES));
}

function validatePorts(errors: Errors, at: string, ports: readonly ContainerPort[]): void {
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const here = `${at}[${index}]`;
    const { name = '', containerPort = 0, hostPort = 0, protocol } = port;
    if (name !== '') {
      const problems = portName(name);
      for (const problem of problems) errors.push(invalid(`${here}.name`, name, problem));
      if (problems.length === 0) {
        if (names.has(name)) errors.push(duplicate(`${here}.name`, name));
        names.add(name);
      }
    }
    if (containerPort === 0) errors.push(required(`${here}.containerPort`));
    else
      for (const problem of portNumber(containerPort))
        errors.push(invalid(`${here}.containerPort`, containerPort, problem));
    if (hostPort !== 0)
      for (const problem of portNumber(hostPort)) errors.push(invalid(`${here}.hostPort`, hostPort, problem));
    if (protocol === undefined) errors.push(required(`${here}.protocol`));
    else if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(`${here}.protocol`, protocol, PROTOCOLS));
  }
}

/** Two containers of a pod cannot use the same port of the node. */
function validateHostPorts(errors: Errors, at: string, containers: readonly Container[]): void {
  const taken = new Set<string>();
  for (const [index, { ports }] of containers.entries()) {
    if (ports === undefined) continue;
    for (const [place, { hostPort, hostIP = '', protocol }] of ports.entries()) {
      if (!hostPort) continue;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      if (taken.has(key)) errors.push(duplicate(`${at}[${index}].ports[${place}].hostPort`, key));
      taken.add(key);
    }
  }
}

function validateResizePolicy(
  errors: Errors,
  at: string,
  policies: NonNullable<Container['resizePolicy']>,
  { restartPolicy: ofPod, release }: PodContext,
): void {
  const field = release.has('InitContainerResizePolicyChecked') ? 'pod `restartPolicy`' : '`restartPolicy`';
  const seen = new Set<string>();
  for (const [index, { resourceName = '', restartPolicy = '' }] of policies.entries()) {
    if (seen.has(resourceName)) errors.push(duplicate(`${at}[${index}]`, resourceName));
    seen.add(resourceName);
    if (resourceName === '') errors.push(required(at));
    else if (!RESIZABLE.includes(resourceName)) errors.push(notSupported(at, resourceName, RESIZABLE));
    if (restartPolicy === '') errors.push(required(at));
    else if (!RESIZE_POLICIES.includes(restartPolicy)) errors.push(notSupported(at, restartPolicy, RESIZE_POLICIES));
    if (ofPod === 'Never' && restartPolicy !== 'NotRequired')
      errors.push(invalid(at, restartPolicy, `must be 'NotRequired' when ${field} is 'Never'`));
  }
}
