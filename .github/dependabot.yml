version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # Raises the lower bound of a range too, so that it is always a tested version.
    versioning-strategy: increase
    groups:
      compatible:
        update-types: [minor, patch]
    # docs/internals/undocumented.md gives the reasons.
    ignore:
      - { dependency-name: "@peculiar/x509", update-types: ["version-update:semver-major"] }
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }
      - { dependency-name: commander, update-types: ["version-update:semver-major"] }
      - { dependency-name: protobufjs, update-types: ["version-update:semver-major"] }
      - { dependency-name: string-width, update-types: ["version-update:semver-major"] }
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
