# What only the system's package manager can install, and how to say so on each system.
# shellcheck shell=bash

# A dash means that the system has no such package, or none that works.
system_packages='
tool           | debian                  | ubuntu                  | fedora      | arch         | macos
linker         | build-essential         | build-essential         | gcc         | base-devel   | -
git            | git                     | git                     | git         | git          | -
chromium       | chromium                | -                       | chromium    | chromium     | --cask google-chrome
headless-shell | chromium-headless-shell | -                       | -           | -            | -
firefox        | firefox-esr             | -                       | firefox     | firefox      | --cask firefox
webkit         | webkit2gtk-driver xvfb  | webkit2gtk-driver xvfb  | -           | -            | -
shellcheck     | shellcheck              | shellcheck              | ShellCheck  | shellcheck   | shellcheck
kcat           | kcat                    | kcat                    | kcat        | -            | kcat
curl           | curl                    | curl                    | curl        | curl         | curl
pip            | python3-pip             | python3-pip             | python3-pip | python-pip   | python
venv           | python3-venv            | python3-venv            | python3     | python       | python
timeout        | coreutils               | coreutils               | coreutils   | coreutils    | coreutils
'

# Prints a column's name, or nothing on any other system.
system_family() {
  local name
  [[ $(uname -s) != Darwin ]] || { echo macos; return; }
  # shellcheck disable=SC1091 # the system's file
  for name in $([[ ! -r /etc/os-release ]] || source /etc/os-release; echo "${ID:-} ${ID_LIKE:-}"); do
    case $name in debian | ubuntu | fedora | arch) echo "$name"; return ;; esac
  done
}

# packages_for TOOL
packages_for() {
  awk -F ' *[|] *' -v tool="$1" -v family="$(system_family)" '
    $1 == "tool" { for (field = 2; field <= NF; field++) if ($field == family) column = field }
    $1 == tool && column && $column != "-" { print $column }' <<<"$system_packages"
}

# install_advice TOOL
install_advice() {
  local packages
  packages=$(packages_for "$1")
  case $(system_family):${packages:+packaged}:$1 in
    debian:packaged:* | ubuntu:packaged:*) echo "Install it with: sudo apt-get install $packages" ;;
    fedora:packaged:*) echo "Install it with: sudo dnf install $packages" ;;
    arch:packaged:*) echo "Install it with: sudo pacman -S $packages" ;;
    macos:packaged:*) echo "Install it with Homebrew: brew install $packages" ;;
    macos::linker | macos::git) echo "Install it with: xcode-select --install" ;;
    *:chromium) echo "Install Chrome from https://www.google.com/chrome/, or set LAB_CHROMIUM to the browser's path." ;;
    *:firefox) echo "Install it from https://www.firefox.com/, or set LAB_FIREFOX to the browser's path." ;;
    *) echo "Install it with your system's package manager." ;;
  esac
}

# system_install WHAT TOOL — installs it as root with apt. Anyone else is told how to.
system_install() {
  local packages
  packages=$(packages_for "$2")
  if [[ $(id -u) != 0 || -z $packages || " debian ubuntu " != *" $(system_family) "* ]]; then
    fail "$1 is missing. $(install_advice "$2")"
  fi
  step "installing $1 with apt (a minute)" \
    bash -c "apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $packages"
}
