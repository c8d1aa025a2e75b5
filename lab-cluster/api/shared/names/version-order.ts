// Orders the versions of an API group. Models CompareKubeAwareVersionStrings of apimachinery/pkg/version.

const STABILITY: Readonly<Record<string, number>> = { '': 3, beta: 2, alpha: 1 };

/** v2 before v1 before v1beta2 before v1beta1 before v1alpha1. Other names come last, in the order of the alphabet. */
export function byVersion(left: string, right: string): number {
  const [one, other] = [rankOf(left), rankOf(right)];
  return other[0] - one[0] || other[1] - one[1] || other[2] - one[2] || (left === right ? 0 : left < right ? -1 : 1);
}

function rankOf(version: string): readonly [stability: number, major: number, minor: number] {
  const [, major, stage = '', minor = '0'] = /^v(\d+)(?:(beta|alpha)(\d+))?$/.exec(version) ?? [];
  return major === undefined ? [0, 0, 0] : [STABILITY[stage] ?? 0, Number(major), Number(minor)];
}
