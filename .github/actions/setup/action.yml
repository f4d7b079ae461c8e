name: setup
description: Installs Java, Maven, Python, Node.js and micromamba, and lets tests make namespaces.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        # The packages bundle it, and the runner's copy may lack security fixes.
        check-latest: true
        cache: maven
    - name: The wrapper's Maven
      run: |
        home=$(./mvnw -v | sed -n 's/^Maven home: //p')
        echo "$home/bin" >>"$GITHUB_PATH"
      shell: bash
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v6
      with:
        node-version-file: .node-version
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash
