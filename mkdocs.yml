# The manual as a site, which packaging/site/build.sh builds. The nav is the fixed list of its pages.
site_name: ziti-pekko
site_description: Self-hosted zero-trust access, wire-compatible with OpenZiti

theme:
  # The default fonts would come from Google.
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, navigation.top, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # GitHub's anchors, so that a link works in the repository and on the site.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Overview: index.md
  - Start:
      - Install: install.md
      - Handbook: guides/handbook.md
      - Tutorial: tutorial.md
      - Concepts and glossary: concepts.md
      - Run a server: guides/server.md
      - Known issues: known-issues.md
  - Connect:
      - Macs, Windows PCs and phones: guides/join.md
      - Portal: guides/portal.md
      - Tunnelers and invitations: guides/tunneler.md
      - Without root: guides/tunneler-proxy.md
      - DNS names and interception: guides/tunneler-names.md
  - Control access:
      - Services: guides/services.md
      - Subnets: guides/subnets.md
      - Web apps: guides/web-apps.md
      - SSH: guides/ssh.md
      - SSO: guides/sso.md
      - SCIM: guides/scim.md
      - People and groups: guides/people.md
      - Grants and requests: guides/grants.md
      - History: guides/history.md
      - Revocation: guides/revocation.md
      - Verified connections: guides/verified-connections.md
      - CI jobs: guides/ci.md
      - Network file: guides/network-file.md
  - Operate:
      - High availability: guides/high-availability.md
      - Two sites: guides/two-sites.md
      - Router fleets: guides/fleets.md
      - Networking: guides/networking.md
      - Kubernetes and Docker: guides/kubernetes-and-docker.md
      - Certificates: guides/certificates.md
      - Backup and restore: guides/backup-and-restore.md
      - Upgrade: guides/upgrade.md
      - Monitoring: guides/monitoring.md
      - Administration: guides/administration.md
  - Program:
      - Automation and webhooks: guides/automation.md
      - Java SDK: guides/java-sdk.md
  - From OpenZiti:
      - Migration: guides/migration.md
      - Setup by hand: guides/manual-setup.md
      - Authentication: guides/authentication.md
      - Compatibility: reference/compatibility.md
  - Reference:
      - Commands: reference/cli.md
      - Command output: reference/command-output.md
      - Config files: reference/configuration.md
      - Error messages: reference/error-messages.md
      - Metrics and events: reference/metrics-and-events.md
      - Limits: reference/limits.md
      - Security: reference/security.md
      - Performance: reference/performance.md
      - API differences: reference/api-differences.md
