// With runAsNonRoot, the kubelet starts a container only if it can see a user number other than 0.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import type { ImageDefinition } from '../../../../components/node/images/image-definition.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { isForOpenShift } from '../../openshift.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

/** Official images that start as root, even if their program then changes its user. */
const ROOT =
  /^(?:nginx|httpd|busybox|alpine|ubuntu|debian|centos|fedora|rockylinux|almalinux|amazonlinux|redis|postgres|mysql|mariadb|mongo|rabbitmq|wordpress|node|python|golang|ruby|php|perl|openjdk|eclipse-temurin|tomcat|traefik|caddy|registry|nextcloud|influxdb|cassandra|zookeeper|bash|ghost|maven)$/;

const causes = defineWording({
  userIsRoot: ({ container, path }: { container: Container; path: Path }) => ({
    because: `container ${container.name} has runAsUser 0, which runAsNonRoot forbids`,
    repair: {
      ...safe('Choose another user, or set runAsNonRoot to false for this container'),
      edits: [{ op: 'set', path: [...path, 'securityContext', 'runAsNonRoot'], value: false }],
    },
  }),
  imageIsRoot: ({ traits, name }: { traits: ImageDefinition | undefined; name: string }) => {
    const image = traits?.project === undefined ? name : `${name} (from ${traits.project.dockerfile})`;
    const text = 'Set runAsUser to a user that the image supports, or choose an image that does not need root';
    return { because: `the image ${image} starts as root, which runAsNonRoot forbids`, repair: safe(text) };
  },
  namedUser: (evidence: {
    traits: ImageDefinition | undefined;
    name: string;
    user: string;
    value: number | undefined;
    path: Path;
  }) => {
    const { traits, name, user, value, path } = evidence;
    const image = traits?.project === undefined ? name : `${name} (from ${traits.project.dockerfile})`;
    const edits = [{ op: 'set', path: [...path, 'securityContext', 'runAsUser'], value } as const];
    return {
      because: `the image ${image} names its user (${user}), and for runAsNonRoot the kubelet needs a number`,
      repair: value === undefined ? safe('Set runAsUser') : { ...safe(`Set runAsUser to ${value}`), edits },
    };
  },
});

export const rootUser = defineRule<Finding>(
  forContainers(function* ({ container, path }, workload, around) {
    const own = container.securityContext;
    const common = workload.spec.securityContext;
    if ((own?.runAsNonRoot ?? common?.runAsNonRoot) !== true) return;
    const placeOf = (field: 'runAsUser' | 'runAsNonRoot') =>
      [...(own?.[field] === undefined ? [...workload.path, 'spec'] : path), 'securityContext', field] as const;
    const effect = { name: 'root-with-run-as-non-root', ...CANNOT_START } as const;
    const uid = own?.runAsUser ?? common?.runAsUser;
    if (uid === 0) {
      yield { ...effect, outcome: 'fails', path: placeOf('runAsUser'), ...causes.userIsRoot({ container, path }) };
    }
    if (uid !== undefined || isForOpenShift(around)) return;
    const { name, definition, traits } = imageOf(container, around);
    const user = traits?.userName;
    const known = traits?.project === undefined ? definition?.user : traits.user;
    if (user === undefined && (known === undefined ? ROOT.test(name) : known.uid === 0)) {
      yield { ...effect, outcome: 'fails', path: placeOf('runAsNonRoot'), ...causes.imageIsRoot({ traits, name }) };
    } else if (user !== undefined) {
      const value = definition?.user?.uid ?? (user === 'nobody' ? 65_534 : undefined);
      yield {
        ...effect,
        outcome: 'fails',
        path: placeOf('runAsNonRoot'),
        ...causes.namedUser({ traits, name, user, value, path }),
      };
    }
  }),
);
