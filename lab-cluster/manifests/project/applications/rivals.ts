// Decides by their objects whether two applications are versions of one.
import { officialImages } from '../../../components/node/images/official-images.ts';
import type { Head } from './heads.ts';
import type { Candidate } from './reading.ts';

export interface Contender {
  readonly first: Candidate;
  readonly members: readonly Candidate[];
  readonly form: 'plain' | 'overlay' | 'chart';
  readonly heads: readonly Head[];
}

/** The objects of the applications that are chosen so far. */
export class Taken {
  readonly #owners = new Map<string, Candidate>();

  add({ first, form, heads }: Contender): void {
    for (const head of heads) {
      const name = nameOf(head);
      const keys = [
        `${name} in ${head.namespace}`,
        name,
        `${form} ${name}`,
        sourceOf(head),
        ...ownImages(head).map((image) => `${form} runs ${image}`),
      ];
      for (const key of keys) if (!this.#owners.has(key)) this.#owners.set(key, first);
    }
  }

  /**
   * The application that has this share of the contender's workloads. Without workloads, all other objects must be
   * taken.
   */
  rivalOf({ first, form, heads }: Contender, share: number): Candidate | undefined {
    const ownerOf = (keys: readonly string[]): Candidate | undefined =>
      keys.map((key) => this.#owners.get(key)).find(Boolean);
    const winner = (owners: readonly (Candidate | undefined)[], needed: number): Candidate | undefined =>
      owners.filter(Boolean).length >= owners.length * needed ? owners.find(Boolean) : undefined;
    // Flux and Argo CD install one chart or base many times on purpose.
    const isDelivered = first.parent !== undefined;
    const otherForms = isDelivered ? [] : ['plain', 'overlay', 'chart'].filter((other) => other !== form);
    const twinOf = (head: Head): Candidate | undefined => {
      const name = nameOf(head);
      const exact = `${name} in ${head.namespace}`;
      if (isDelivered || !head.isWorkload) return ownerOf([exact]);
      const anywhere = head.namespace === undefined ? name : `${name} in undefined`;
      return ownerOf([
        exact,
        anywhere,
        ...otherForms.map((other) => `${other} ${name}`),
        ...(form === 'overlay' ? [sourceOf(head)] : []),
      ]);
    };
    const workloads = heads.filter(({ isWorkload }) => isWorkload);
    if (workloads.length === 0) return winner(heads.filter(({ kind }) => kind !== 'Namespace').map(twinOf), 1);
    const images = [...new Set(workloads.flatMap(ownImages))];
    return (
      winner(workloads.map(twinOf), share) ??
      winner(
        images.map((image) => ownerOf(otherForms.map((other) => `${other} runs ${image}`))),
        share,
      )
    );
  }
}

/** A tutorial's Pod becomes a Deployment in its next step. */
function nameOf({ kind, name }: Head): string {
  return `${/^(?:Pod|ReplicaSet|StatefulSet|Rollout)$/.test(kind) ? 'Deployment' : kind}/${name}`;
}

/** Overlays that give one base different images are different services. */
function sourceOf(head: Head): string {
  return `${head.source} ${ownImages(head).join()}`;
}

/** In one folder, the same name with another image is probably a mistake of copying, which must not be hidden. */
export function withImagesInName(head: Head): Head {
  return { ...head, name: `${head.name} ${imageNames(head).join()}` };
}

/** Any two applications can share an official image. */
function ownImages(head: Head): readonly string[] {
  return imageNames(head).filter((name) => !officialImages.has(name));
}

function imageNames({ images, isWorkload }: Head): readonly string[] {
  return isWorkload ? images.map((image) => image.replace(/^.*\//, '').replace(/[:@].*/, '')) : [];
}
