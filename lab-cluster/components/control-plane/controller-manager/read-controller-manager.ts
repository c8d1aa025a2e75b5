// Reads the flags and files of kube-controller-manager. Models cmd/kube-controller-manager/app.
import type { Release } from '../../../api/shared/releases/release.ts';
import { parseCidr } from '../../../base/text/ip.ts';
import type { Controller, PodRanges } from '../../controllers/define-controller.ts';
import { controllers, controllersOffByDefault } from '../../controllers/registry.ts';
import { publicKeyPins } from '../../kubeadm/pki/certify.ts';
import { clusterPkiOf } from '../../kubeadm/pki/cluster-pki.ts';
import { checkElection, clientOf, delegatingSocket } from '../client-settings.ts';
import { isInstalledAs } from '../running/program-files.ts';
import { klogLine } from '../running/program-log.ts';
import type { ControllerManagerStart, StartPlace } from '../running/start-types.ts';
import { checkCommonFlags, portProblem } from '../serving.ts';
import {
  authoritiesProblem,
  begin,
  fail,
  failWithAll,
  fileOf,
  keyPairOf,
  notSimulatedOf,
  privateKeyProblem,
  type Start,
  type Wording,
} from '../start.ts';
import { controllerNames, OFF_BY_DEFAULT } from './controller-names.ts';
import { controllerManagerFlags } from './flags.ts';

const OWN = 'controller-manager.conf';
const IPAM = 'node-ipam-controller';

export function readControllerManager(place: StartPlace): ControllerManagerStart {
  const start = begin(controllerManagerFlags, place);
  const { flags } = start;
  checkCommonFlags(start);
  const chosen = chosenControllers(start.flags.list('controllers') ?? ['*'], start.release, start.notes);
  failWithAll([portProblem(start)]);
  const client = clientOf(start, flags.text('kubeconfig') ?? '', OWN);
  const sockets = [delegatingSocket(start, 10_257, OWN)];
  checkElection(start);
  const wording: Wording = (problem) => ({
    lines: [
      klogLine(
        place.sim,
        'E',
        'controllermanager.go:250',
        `"Error starting controllers" err=${JSON.stringify(problem)}`,
      ),
    ],
    exitCode: 1,
  });
  checkTokenKey(start, wording);
  const rootCertificate = otherRootOf(start, wording);
  checkSigner(start, wording);
  const allocates = flags.bool('allocate-node-cidrs') === true && chosen.some(({ name }) => name === IPAM);
  const podRanges = allocates ? podRangesOf(start, wording) : undefined;
  return {
    client: {
      ...client,
      ...(flags.bool('use-service-account-credentials') !== true && {
        usesServiceAccounts: false,
        isAsInstalled: false,
      }),
    },
    controllers: chosen.filter(({ name }) => allocates || name !== IPAM),
    podRanges,
    rootCertificate,
    sockets,
    // They change nothing that the simulation has: a cloud's names, and a range that the pod ranges must avoid.
    notSimulated: notSimulatedOf(start).filter(
      (flag) => flag !== '--cluster-name' && flag !== '--service-cluster-ip-range',
    ),
  };
}

/**
 * Models IsControllerEnabled: the first entry that names a controller decides.
 * `words`: the value of --controllers. `notes` gets the chosen ones that are not simulated.
 */
export function chosenControllers(words: readonly string[], release: Release, notes: string[]): readonly Controller[] {
  const known = controllerNames(release);
  const entries = words.map((word) => {
    const given = word.replace(/^-/, '');
    return {
      word,
      given,
      isOn: given === word,
      named: known.find(({ name, alias }) => name === given || alias === given),
    };
  });
  failWithAll(
    entries.map(
      ({ word, given, named }) =>
        word !== '*' && named === undefined && `"${given}" is not in the list of known controllers`,
    ),
  );
  for (const { word, isOn, named } of entries)
    if (isOn && named?.simulated === '') notes.push(`the controller ${word}`);
  const hasStar = entries.some(({ word }) => word === '*');
  const enabled = known.filter(
    (each) => entries.find(({ named }) => named === each)?.isOn ?? (hasStar && !OFF_BY_DEFAULT.includes(each.name)),
  );
  return [...controllers, ...controllersOffByDefault].filter(({ name }) =>
    enabled.some(({ simulated }) => simulated === name),
  );
}

function checkTokenKey(start: Start, wording: Wording): void {
  const forTokens = 'error reading key for service account token controller: ';
  const key = fileOf(start, 'service-account-private-key-file', (problem) => forTokens + problem, wording);
  const keyProblem = privateKeyProblem(key, start.flags.text('service-account-private-key-file') ?? '');
  if (keyProblem !== undefined) fail(forTokens + keyProblem, wording);
}

function otherRootOf(start: Start, wording: Wording): string | undefined {
  const forRoot = `error parsing root-ca-file at ${start.flags.text('root-ca-file')}: `;
  const root = fileOf(start, 'root-ca-file', (problem) => forRoot + problem, wording);
  const rootProblem = authoritiesProblem(root);
  if (rootProblem !== undefined) fail(forRoot + rootProblem, wording);
  if (root === undefined || isInstalledAs(root, 'pki/ca.crt')) return undefined;
  return publicKeyPins(root.text()).every((pin) => pin === ownPin(start)) ? undefined : root.text();
}

function ownPin({ sim }: Start): string | undefined {
  return publicKeyPins(clusterPkiOf(sim.machine).authority('ca').certificate)[0];
}

function checkSigner(start: Start, wording: Wording): void {
  const file = start.flags.text('cluster-signing-cert-file');
  const forSigner = `failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${file}": `;
  const signer = keyPairOf(start, 'cluster-signing-cert-file', 'cluster-signing-key-file', forSigner, wording);
  if (signer === undefined || isInstalledAs(signer, 'pki/ca.crt')) return;
  if (publicKeyPins(signer.text())[0] !== ownPin(start))
    start.notes.push('another authority in --cluster-signing-cert-file');
}

/** Undefined for the installer's range. */
function podRangesOf({ flags, notes }: Start, wording: Wording): PodRanges | undefined {
  const texts = (flags.text('cluster-cidr') ?? '').split(',');
  const ranges = texts.map(
    (text, index) => parseCidr(text) ?? fail(`invalid CIDR[${index}]: <nil> (invalid CIDR address: ${text})`, wording),
  );
  const index = ranges.findIndex(({ ip }) => ip.family === 4);
  if (ranges.some(({ ip }) => ip.family !== 4)) notes.push('IPv6 in --cluster-cidr');
  const nodeBits = flags.number('node-cidr-mask-size') || flags.number('node-cidr-mask-size-ipv4') || 24;
  if ((ranges[index]?.bits ?? 0) > nodeBits || nodeBits > 32) {
    const rule =
      'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family';
    fail(`Controller: Invalid --cluster-cidr, ${rule}`, wording);
  }
  const cidr = texts[index];
  return cidr === undefined || (cidr === '10.244.0.0/16' && nodeBits === 24) ? undefined : { cidr, nodeBits };
}
