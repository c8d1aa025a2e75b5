// The .deb files that the simulated internet serves and dpkg expects. Simplified: such a file holds only the package's
// description.

export const PACKAGE_FILE_START = '!<arch>\ndebian-binary\n';

const CRI_DOCKERD =
  /^github\.com\/[Mm]irantis\/cri-dockerd\/releases\/download\/v([\d.]+)\/cri-dockerd_\1\.(\d+-\d+)\.((?:debian|ubuntu)-[a-z]+)_amd64\.deb$/;

/** `address` has no scheme. Simplified: every version of cri-dockerd exists. */
export function releasedPackage(address: string): string | undefined {
  const version = CRI_DOCKERD.exec(address)?.slice(1).join('~');
  return (
    version && `${PACKAGE_FILE_START}Package: cri-dockerd\nVersion: ${version}\nDescription: A stand-in of kubelab\n`
  );
}
