# The tools: one function each. A tool is taken from PATH if its version fits, else from the user's cache folder,
# else installed there (outside the clone, so that every clone shares it). What only an administrator can install is
# installed when we are one, and named with its command when we are not.
# shellcheck shell=bash disable=SC2154
source tools/lib/system.sh

# On both conda-forge and npm.
binaryen_version=121
esbuild_version=0.28.2
lighthouse_version=13.9.1
node_major_min=26

rust_version_min() { sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml; }

# is_at_least VERSION MINIMUM
is_at_least() { [[ $(printf '%s\n' "$@" | sort -t. -k1,1n -k2,2n | head -1) == "$2" ]]; }

need_rust() {
  if ! command -v cargo >/dev/null || ! command -v rustc >/dev/null; then
    fail "Rust is missing. Install it with:" \
      "  curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh"
  fi
  local wanted have
  wanted=$(rust_version_min)
  have=$(rustc --version | cut -d' ' -f2)
  if ! is_at_least "$have" "$wanted"; then
    command -v rustup >/dev/null || fail "rustc $wanted or newer is needed, found $have. Get it from https://rustup.rs"
    fail "rustc $wanted or newer is needed, found $have. Install it with: rustup update stable && rustup default stable"
  fi
  cc --version >/dev/null 2>&1 || system_install "The C toolchain that Rust links with" linker
}

need_rust_linters() {
  if cargo clippy --version >/dev/null 2>&1 && cargo fmt --version >/dev/null 2>&1; then return; fi
  command -v rustup >/dev/null || fail "Clippy or rustfmt is missing. Install them in the same way as your Rust."
  step "adding Clippy and rustfmt" rustup component add clippy rustfmt
}

need_wasm_target() {
  local libraries
  libraries=$(rustc --print sysroot)/lib/rustlib/wasm32-unknown-unknown
  [[ -d $libraries ]] && return
  command -v rustup >/dev/null ||
    fail "Rust's wasm32-unknown-unknown target is missing, and so is rustup, which would install it." \
      "Install rustup (https://rustup.rs), or your distribution's package of that target."
  step "adding Rust's wasm32 target (half a minute)" rustup target add wasm32-unknown-unknown
}

# What Cargo.lock names, at once: two cargos would wait for each other's downloads.
need_crates() {
  cargo fetch --locked --quiet --target wasm32-unknown-unknown --target "$(rustc -vV | sed -n 's/^host: //p')"
}

# Distributions' own packages are often too old, so they are never suggested.
need_node() {
  local have advice="Get the LTS version, with npm, from https://nodejs.org/en/download"
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
    fail "Node $node_major_min or newer is needed, with npm. $advice"
  fi
  have=$(node --version)
  [[ ${have#v} =~ ^[0-9]+ ]] || fail "node says its version is '$have'"
  ((BASH_REMATCH[0] >= node_major_min)) || fail "Node $node_major_min or newer is needed, found $have. $advice"
}

# npm_in FOLDER ARGUMENT… — with a symbolic link in --prefix, npm 11 rejects the lock file.
npm_in() {
  mkdir -p "$1"
  npm --no-audit --no-fund --prefix "$(cd "$1" && pwd -P)" "${@:2}"
}

# need_cargo_tool PROGRAM VERSION WHAT CARGO-INSTALL-ARGUMENTS… — puts its folder at the head of PATH.
# Built without optimisation: compiling it is what takes the time.
need_cargo_tool() {
  local program=$1 version=$2 what=$3 home=$cache/$1-$2
  shift 3
  if [[ $("$program" --version 2>/dev/null | head -1) == *" $version"* ]]; then return; fi
  if [[ $("$home/bin/$program" --version 2>/dev/null | head -1) != *" $version"* ]]; then
    step "installing $what" cargo_install "$home" "$version" "$@"
  fi
  export PATH="$home/bin:$PATH"
}

# The lock that a crate was published with may name a crate that the registry does not serve; then newer ones do.
# In a shell of its own: what is set here must not reach the app's build.
cargo_install() (
  local home=$1 version=$2
  shift 2
  export CARGO_PROFILE_RELEASE_OPT_LEVEL=0 CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_CODEGEN_UNITS=64
  export CARGO_TARGET_DIR=$cache/building
  mkdir -p "$cache"
  cargo install --force --root "$home" --version "=$version" --locked "$@" ||
    cargo install --force --root "$home" --version "=$version" "$@"
)

# need_npm_tool PROGRAM VERSION PACKAGE@VERSION WHAT — puts its folder at the head of PATH.
need_npm_tool() {
  local program=$1 version=$2 package=$3 what=$4 home=$cache/$1-$2
  if [[ " $("$program" --version 2>/dev/null | head -1) " == *" $version "* ]]; then return; fi
  if [[ ! -e $home/done ]]; then
    step "installing $program $version, which $what" npm_in "$home" install "$package"
    touch "$home/done"
  fi
  export PATH="$home/node_modules/.bin:$PATH"
}

# want_prebuilt PROGRAM VERSION [PACKAGE] — if micromamba is installed, puts conda-forge's build at the head of PATH.
want_prebuilt() {
  local home=$cache/conda-$1-$2
  if [[ " $("$1" --version 2>/dev/null | head -1) " == *" $2 "* ]]; then return; fi
  if [[ ! -x $home/bin/$1 ]]; then
    command -v micromamba >/dev/null || return 0
    say "looking for a prebuilt $1 $2 (half a minute)"
    micromamba create --yes --prefix "$home" --override-channels -c conda-forge "${3:-$1}=$2" >/dev/null 2>&1 ||
      return 0
  fi
  export PATH="$home/bin:$PATH"
}

# npm's build runs in Node, and takes about three times as long as the native one.
need_wasm_opt() {
  want_prebuilt wasm-opt "$binaryen_version" binaryen
  need_npm_tool wasm-opt "$binaryen_version" "binaryen@$binaryen_version.0.0" \
    "makes the wasm small (half a minute, once)"
}

need_esbuild() {
  need_npm_tool esbuild "$esbuild_version" "esbuild@$esbuild_version" \
    "makes scripts and style sheets small (seconds, once)"
}

need_lighthouse() {
  need_npm_tool lighthouse "$lighthouse_version" "lighthouse@$lighthouse_version" \
    "examines pages (half a minute, once)"
}

# need_npm_packages FOLDER — what its package-lock.json names. Clones share the packages through the cache.
need_npm_packages() {
  need_node
  git --version >/dev/null 2>&1 || system_install Git git
  local folder=$1 home
  home=$cache/npm-$(digest <"$folder/package-lock.json")
  if [[ ! -e $home/done ]]; then
    mkdir -p "$home"
    cp "$folder/package.json" "$folder/package-lock.json" "$home"
    step "installing the npm packages for $folder (seconds, once)" npm_in "$home" ci
    touch "$home/done"
  fi
  ln -sfn "$home/node_modules" "$folder/node_modules"
}

need_browser_packages() { need_npm_packages tests/browser; }

need_shellcheck() { command -v shellcheck >/dev/null || system_install ShellCheck shellcheck; }

need_kcat() { command -v kcat >/dev/null || system_install kcat kcat; }

need_curl() { command -v curl >/dev/null || system_install curl curl; }

need_timeout() { command -v timeout >/dev/null || system_install "GNU timeout" timeout; }

need_pip() {
  local wanted have
  wanted=$(cat .python-version)
  have=$(python3 --version 2>/dev/null | cut -d' ' -f2) || true
  is_at_least "${have:-0}" "$wanted" ||
    fail "Python $wanted or newer is needed, found ${have:-none}. Get it from https://www.python.org/downloads/"
  python3 -m pip --version >/dev/null 2>&1 || system_install "Python's pip" pip
}

# browser_path Chromium|Firefox — prints the one that the tests would use, or nothing.
browser_path() { node -e "import('./tools/browsers.mjs').then((found) => console.log(found.find$1() ?? ''))"; }

# need_browser NAME TOOL VARIABLE
need_browser() {
  need_node
  [[ -z $(browser_path "$1") ]] || return 0
  [[ -z ${!3:-} ]] || fail "$3 is '${!3}', but there is no such program. Correct it, or unset it."
  system_install "$1" "$2"
}

need_chromium() { need_browser Chromium chromium LAB_CHROMIUM; }

need_firefox() { need_browser Firefox firefox LAB_FIREFOX; }

# It only makes the browser tests faster.
want_headless_shell() {
  command -v chromium-headless-shell >/dev/null ||
    (system_install "Chromium's headless shell" headless-shell 2>/dev/null) || true
}

# Not every system has WebKit's driver to install; its tests skip themselves without it.
want_webkit() {
  if command -v WebKitWebDriver >/dev/null && command -v Xvfb >/dev/null; then return; fi
  (system_install "WebKit's driver with Xvfb" webkit) || say "the tests in WebKit are skipped"
}

# The version that Trunk.toml names.
need_trunk() {
  local version
  version=$(sed -n 's/^trunk-version = "=\(.*\)"/\1/p' Trunk.toml)
  want_prebuilt trunk "$version"
  need_cargo_tool trunk "$version" "Trunk (5 minutes on two cores, once)" --no-default-features --features rustls trunk
  rm -rf "$cache/building"
  need_wasm_bindgen
}

# Puts web/bindgen at the head of PATH, under the name of the program that it stands in for.
need_wasm_bindgen() {
  step "compiling wasm-bindgen" cargo build --locked --profile tool --package kafka-lab-bindgen
  mkdir -p "$target/lab-bin"
  ln -sf ../tool/kafka-lab-bindgen "$target/lab-bin/wasm-bindgen"
  export PATH="$target/lab-bin:$PATH"
}

# Everything that the development build needs.
need_dev_tools() {
  need_rust
  need_wasm_target
  need_npm_packages tools
}

# Everything that `./lab build` needs.
need_build_tools() {
  need_rust
  need_wasm_target
  need_node
  need_wasm_opt
  need_esbuild
}

cargo_fuzz_version=0.13.2

need_cargo_fuzz() {
  need_cargo_tool cargo-fuzz "$cargo_fuzz_version" "cargo-fuzz $cargo_fuzz_version (1 minute on two cores, once)" \
    cargo-fuzz
  rm -rf "$cache/building"
}

cargo_mutants_version=27.1.0

# It answers to its version only as cargo calls it, so its folder, which is named by the version, has to do.
need_cargo_mutants() {
  local home=$cache/cargo-mutants-$cargo_mutants_version
  if [[ ! -x $home/bin/cargo-mutants ]]; then
    step "installing cargo-mutants $cargo_mutants_version (2 minutes on two cores, once)" \
      cargo_install "$home" "$cargo_mutants_version" cargo-mutants
    rm -rf "$cache/building"
  fi
  export PATH="$home/bin:$PATH"
}

# The fuzzer's instruments are in the nightly compiler only.
need_nightly() {
  cargo +nightly --version >/dev/null 2>&1 && return
  command -v rustup >/dev/null || fail "Fuzzing needs Rust's nightly compiler, which rustup installs: https://rustup.rs"
  step "adding Rust's nightly compiler, for fuzzing (a minute)" \
    rustup toolchain install nightly --profile minimal
}

# lacks WHAT… — what only some verbs need and nobody has to have: its own exit code, so that others can do without.
lacks() {
  printf 'lab: %s\n' "$@" >&2
  exit 3
}

jdk_major_min=25
maven_version_min=3.10

need_jdk() {
  local program have version='(javac|version) "?([0-9]+)'
  for program in javac java; do
    have=$($program -version 2>&1) ||
      lacks "A JDK $jdk_major_min or newer is missing. Get one from https://adoptium.net"
    if [[ ! $have =~ $version ]] || ((BASH_REMATCH[2] < jdk_major_min)); then
      lacks "A JDK $jdk_major_min or newer is needed; $program -version says: $have" \
        "Get one from https://adoptium.net"
    fi
  done
}

need_maven() {
  local have
  have=$(mvn --batch-mode --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p') || true
  is_at_least "${have:-0}" "$maven_version_min" ||
    lacks "Maven $maven_version_min or newer is needed, found ${have:-none}. Get it from https://maven.apache.org"
}

# need_jars POM WHAT — from Maven's own repository if they are there, else from the network. Sets jars.
need_jars() {
  local pom=$1 home
  need_maven
  home=$cache/kafka-$(digest <"$pom")
  jars=$home/jars
  [[ ! -e $home/done ]] || return 0
  rm -rf "$home"
  say "getting $2"
  copy_jars --offline >/dev/null 2>&1 || copy_jars >&2 || lacks "Maven could not get Kafka's jars"
  touch "$home/done"
}

copy_jars() {
  mvn --quiet --batch-mode "$@" --file "$pom" dependency:copy-dependencies -DoutputDirectory="$jars"
}

# Sets kafka_jars.
need_kafka_jars() {
  need_jars tests/interop/java/pom.xml "a real Kafka's jars (54 MB, once)"
  export kafka_jars=$jars
}

confluent_kafka_version=2.16.2

has_python_client() { python3 -c 'import confluent_kafka' 2>/dev/null; }

# The client that scene 01a's Python code uses. Without pip, that code isn't run.
want_python_client() {
  local home=$cache/confluent-kafka-$confluent_kafka_version
  export PYTHONPATH=$home${PYTHONPATH:+:$PYTHONPATH}
  if has_python_client; then return; fi
  (step "installing Kafka's Python client (seconds, once)" \
    python3 -m pip install -U --only-binary :all: --target "$home" "confluent-kafka==$confluent_kafka_version") ||
    say "the Python programs are skipped"
}

need_python_venv() { python3 -c 'import ensurepip' 2>/dev/null || system_install "Python's venv" venv; }

ruff_version=0.17.9

need_ruff() {
  local home=$cache/ruff-$ruff_version
  export PATH="$home/bin:$PATH"
  [[ $(ruff --version 2>/dev/null) != "ruff $ruff_version" ]] || return 0
  need_pip
  step "installing Ruff (seconds, once)" \
    python3 -m pip install -U --only-binary :all: --target "$home" "ruff==$ruff_version"
}

mdbook_version=0.5.2

# For the test of the manual's mdBook recipe.
need_mdbook() {
  want_prebuilt mdbook "$mdbook_version"
  [[ $(mdbook --version 2>/dev/null) != *"$mdbook_version" ]] || return 0
  need_cargo_tool mdbook "$mdbook_version" "mdBook (2 minutes on two cores, once)" --no-default-features mdbook
  rm -rf "$cache/building"
}

# need_site_generator NAME WHAT — for the tests that embed the lab in a real course site. Sets packages to its folder.
need_site_generator() {
  local requirements=tests/browser/support/$1-requirements.txt
  need_pip
  packages=$cache/$1-$(python3 --version | cat - "$requirements" | digest)
  [[ ! -e $packages/done ]] || return 0
  step "installing $2 (seconds, once)" \
    python3 -m pip install -U --no-compile --only-binary :all: --target "$packages" --requirement "$requirements"
  touch "$packages/done"
}

# Sets LAB_MKDOCS and LAB_SPHINX to their packages' folders.
need_site_generators() {
  local packages
  need_site_generator mkdocs "MkDocs Material"
  export LAB_MKDOCS=$packages
  need_site_generator sphinx "Sphinx and Furo"
  export LAB_SPHINX=$packages
}
