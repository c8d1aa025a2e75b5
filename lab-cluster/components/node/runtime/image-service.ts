// Pulls images to the node's disk. The catalogue replaces all registries, and a pull takes as long as the download
// would.
// Models containerd's internal/cri/server/images.
import { diskCondition } from '../../../base/sim/disk.ts';
import { isOut } from '../../../base/sim/outages.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { BuiltImage } from '../images/built/built-image.ts';
import { isOnRegistry, type RegistryLogin } from '../images/built/image-registry.ts';
import type { PresentImage } from '../images/image-catalogue.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { type ImageReference, parseImageReference } from '../images/image-reference.ts';
import { isOnPrivateRegistry } from '../images/registries.ts';
import type { CriImage, CriReply, PullRequest } from './cri.ts';
import { aboutUs, type Daemon } from './daemon.ts';
import { imagePulled, pullFailed } from './decisions.ts';
import { hexIdentifier } from './identifier.ts';
import { shortImageName } from './products/image-names.ts';
import type { RuntimeProduct } from './products/product.ts';

/** Simplified: every image has as many layers and records. */
export const FLUSHES_OF_A_PULL = 20;
const REGISTRY_ADDRESS = '192.0.2.80:443';

export function imageStatus(daemon: Daemon, name: string): CriImage | undefined {
  const found = daemon.catalogue.findInRegistry(name);
  const image = found && daemon.images.get(localName(daemon.product, found.full));
  // Simplified: every node has the images of the user's project, as after `kind load`.
  if (
    image?.builtId === undefined &&
    found !== undefined &&
    'definition' in found &&
    found.definition.project !== undefined
  )
    return nodeImage(daemon.product, found);
  // An earlier pull was only assumed to work, before the user built an image of this name.
  return found !== undefined && 'missing' in found && image?.builtId === undefined ? undefined : image;
}

/** What the node's copy of an image does. */
export function definitionOnNode(
  { catalogue }: Daemon,
  { builtId }: CriImage,
  name: string,
): ImageDefinition | undefined {
  const built = catalogue.registry.image(builtId ?? '');
  const found = built === undefined ? catalogue.findInRegistry(name) : catalogue.describe(built);
  return found !== undefined && 'definition' in found ? found.definition : undefined;
}

/** The name of an image on the node. */
function localName({ hasShortImageNames }: RuntimeProduct, full: string): string {
  return hasShortImageNames ? shortImageName(full) : full;
}

export function removeImage(daemon: Daemon, name: string): void {
  daemon.images.delete(name);
}

export function pullImage(
  daemon: Daemon,
  { image: name, lacksCredentials = false, logins = [] }: PullRequest,
  ctx: Context,
  done: (reply: CriReply<CriImage>, ctx: Context) => void,
): void {
  const { sim, times } = daemon;
  const span = sim.trace.start('runtime', ctx, { verb: 'pull', object: name });
  sim.clock.after(aboutUs(sim, times.resolveMs), ctx.background, () => {
    const outage = registryOutage(daemon, name);
    const denied = accessRefusal(daemon, name, logins);
    const resolved =
      outage ?? denied ?? (lacksCredentials ? refusal(daemon, name) : undefined) ?? resolveImage(daemon, name);
    if (!resolved.ok) {
      const cause = outage ? 'unreachable' : lacksCredentials || denied ? 'denied' : 'missing';
      sim.trace.end(span, { ...pullFailed({ cause, message: resolved.error.message }), code: 404 });
      return done(resolved, span);
    }
    const image = resolved.value;
    if (daemon.images.get(image.name)?.ref === image.ref) {
      sim.trace.end(span, imagePulled({ image: image.name, downloadedBytes: undefined }));
      return done(resolved, span);
    }
    const slowDiskMs = (diskCondition(sim.machine).syncDelayUs / 1000) * FLUSHES_OF_A_PULL;
    const transferMs = (image.sizeBytes / times.bytesPerSecond) * 1000 + resolved.extraPullMs + slowDiskMs;
    sim.clock.after(aboutUs(sim, transferMs), ctx.background, () => {
      daemon.images.set(image.name, image);
      sim.trace.end(span, imagePulled({ image: image.name, downloadedBytes: image.sizeBytes }));
      done(resolved, span);
    });
  });
}

type Resolved =
  | { readonly ok: true; readonly value: CriImage; readonly extraPullMs: number }
  | Extract<CriReply<never>, { readonly ok: false }>;

/** Only the simulated registry checks logins. */
function accessRefusal(
  { catalogue, product }: Daemon,
  name: string,
  logins: readonly RegistryLogin[],
): Resolved | undefined {
  const found = catalogue.findInRegistry(name);
  if (found === undefined || !isOnRegistry(found) || ('definition' in found && found.image === undefined))
    return undefined;
  const problem = catalogue.registry.accessProblem(found, logins);
  return problem && { ok: false, error: product.pullError(found, problem === 'forbidden' ? 'repository' : problem) };
}

/**
 * Simplified: elsewhere, an image counts as private only on a registry that has no public ones, and any credentials are
 * right.
 */
function refusal({ catalogue, product }: Daemon, name: string): Resolved | undefined {
  const found = catalogue.find(name);
  if (found === undefined || ('definition' in found && found.definition.project !== undefined)) return undefined;
  return isOnPrivateRegistry(found) ? { ok: false, error: product.pullError(found, 'repository') } : undefined;
}

/** Each runtime words a failed connection like an unknown host, up to the error of the socket. */
function registryOutage({ sim, catalogue, product }: Daemon, name: string): Resolved | undefined {
  const hasNoDns = isOut(sim, 'upstream DNS');
  const found = hasNoDns || isOut(sim, 'registry') ? catalogue.find(name) : undefined;
  if (found === undefined) return undefined;
  const { code, message } = product.pullError(found, 'host');
  const socket = hasNoDns ? 'tcp: lookup $1: i/o timeout' : `tcp ${REGISTRY_ADDRESS}: connect: connection refused`;
  return { ok: false, error: { code, message: message.replace(/tcp: lookup (\S+): no such host/g, socket) } };
}

/** Resolves an image name as a registry would. */
export function resolveImage({ catalogue, product }: Pick<Daemon, 'catalogue' | 'product'>, name: string): Resolved {
  const found = catalogue.findInRegistry(name);
  if (found === undefined)
    return {
      ok: false,
      error: { code: 'InvalidArgument', message: `failed to parse image name "${name}": invalid reference format` },
    };
  if ('missing' in found) return { ok: false, error: product.pullError(found, found.missing) };
  return { ok: true, value: nodeImage(product, found), extraPullMs: found.definition.extraPullMs };
}

/** Puts an image from an archive on the node's disk. */
export function loadImage(
  { catalogue, product, images }: Daemon,
  name: string,
  built: BuiltImage,
): CriReply<undefined> {
  const reference = parseImageReference(name);
  if (reference === undefined || !catalogue.registry.keepLoaded(reference.full, built))
    return { ok: false, error: { code: 'Unknown', message: 'no space left on device' } };
  const image = nodeImage(product, { ...reference, ...catalogue.describe(built) });
  images.set(image.name, image);
  return { ok: true, value: undefined };
}

/** An image as the disk of a node has it. */
function nodeImage(product: RuntimeProduct, found: ImageReference & PresentImage): CriImage {
  const { full, repository, tag, digest, definition, sizeBytes, image } = found;
  const ref =
    image?.digest ?? (digest === '' ? `sha256:${hexIdentifier(`image ${definition.repository}:${tag}`)}` : digest);
  // A Dockerfile without USER gives root, unless its base is unknown.
  const uid = definition.user?.uid ?? (image !== undefined && definition.isUnlisted !== true ? 0 : undefined);
  return {
    name: localName(product, full),
    ref: `${localName(product, repository)}@${ref}`,
    sizeBytes,
    ...(uid === undefined ? {} : { uid }),
    ...(definition.userName === undefined ? {} : { userName: definition.userName }),
    ...(image === undefined ? {} : { builtId: image.id }),
  };
}
