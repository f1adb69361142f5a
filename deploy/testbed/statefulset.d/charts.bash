# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# One story for each shape of `deploy/lab up --chart`. Each begins with a new cluster, which nobody has adapted to the bot.

chart_stories=(chart-etcd-io chart-milvus chart-bitnami-8 chart-apisix chart-groundhog2k chart-cloudpirates chart-kamaji
  chart-karmada chart-karmada-claims chart-kcp)

# The members' short names resolve only in their own namespace, and the bot is outside it.
story_chart_etcd_io() {
  sed -i 's/kubernetes: {/&connect: direct, /' "$state/quorate.yaml"
  start_bot_and_listen
  repairs_as_installed break_by_wipe
  compgen -G "$state/node2/disk/engine/disks/etcd/data/wal/*.wal" >/dev/null || wrong 'the new member has no log in its --wal-dir.'
}

# Only the Role for repairs lets the bot read the hook's file.
story_chart_milvus() {
  await finds_about_hook pod-hook-unknown
  allow_repairs
  await finds_about_hook ''
  expect "$(answer_to 'check reboot node2')" '^Yes, you can reboot node2'
  repairs_as_installed break_follower_by_wipe
}

# The template is that of Milvus, but this image's hook removes the member.
story_chart_bitnami_8() {
  local before
  allow_repairs
  before=$(list_pods; list_members)
  await finds_about_hook bitnami-deletes-data
  expect_refusal 'restart member etcd-1 because of a test' unsupported-installation
  expect "$answer" 'hook'
  [[ $(list_pods; list_members) == "$before" ]] || wrong 'a pod was stopped, or a member has lost its id.'
}

# Follows LOOK.
story_chart_apisix() { repairs_as_installed break_by_hidden_crash; }

story_chart_groundhog2k() {
  allow_repairs
  kubectl get roles -o json | jq 'del(.items[].rules[] | select(.resources == ["configmaps"]))' | kubectl replace -f - >/dev/null
  await finds ''
  check_setup
  expect "$checked" 'ConfigMap.*etcd-settings|etcd-settings.*ConfigMap'
  ! grep -E 'replace member. would (probably )?work' <<<"$checked" || wrong 'check promises a repair without the settings.'
  kubectl apply -f "$work/init/quorate-role.yaml" >/dev/null
  repairs_as_installed break_by_wipe
}

story_chart_cloudpirates() {
  repairs_as_installed break_by_wipe
  local before
  before=$(list_pods)
  lab break etcd-0 fill-quota >/dev/null
  await has_restarted_all "$before"
  has_no_ready_pod || wrong 'a pod is ready in spite of the alarm.'
  await finds_among quota-exceeded
  expect "$answer" '^lab is down for clients of its Service'
  expect_no_blame_on_slowness
  run_plan 'free space'
  await is_healthy
  diagnose
  expect_no_blame_on_slowness
}

story_chart_kamaji() {
  await finds ''
  allow_repairs
  check_setup
  expect "$checked" 'OrderedReady'
  expect "$checked" 'publishNotReadyAddresses|not ready'
}

# The next pod could start empty on any of the four nodes, until the printed cure ties it to its own.
story_chart_karmada() {
  local before
  allow_repairs
  save_snapshot
  before=$(list_pods)
  check_setup
  expect "$checked" 'would not work.*hostPath'
  ! grep -E 'would (probably )?work' <<<"$checked" || wrong 'check promises a repair that deletes the pod.'
  expect_refusal 'restart members because of a test' data-at-risk
  expect "$answer" hostPath
  expect_refusal 'restore cluster from latest because of a test' unsupported-installation
  expect "$answer" hostPath
  diagnose
  expect "$answer" hostPath
  [[ $(list_pods) == "$before" ]] || wrong 'the pod was restarted.'
  paste_lines "$(commands_for pod-data-not-durable)"
  kubectl rollout status statefulset etcd --timeout="${wait_seconds}s" >/dev/null
  await is_healthy
  run_plan 'restart members'
}

# A rebuild must take the peers' scheme from the cluster, and not from the clients' URLs.
# Follows MAKE_PARALLEL, PUBLISH_UNREADY.
story_chart_karmada_claims() {
  allow_repairs
  check_setup
  paste_lines "$(sed -n 's/^      *//p' <<<"$checked")"
  await check_promises_repairs
  recover_and_restore
  [[ $(list_members | grep -c ', http://etcd-[0-2]\.') == 3 ]] || wrong "a peer URL has changed: $(list_members)"
}

# Follows FIX_PEER_URL. Each repair must keep the names that the other pods resolve, and not the advertised ones.
story_chart_kcp() {
  sed -i 's/kubernetes: {/&connect: direct, /' "$state/quorate.yaml"
  start_bot_and_listen
  allow_repairs
  lab etcdctl etcd-0 member update "$(list_members | awk -F', ' '$3 == "etcd-0" { print $1 }')" --peer-urls=http://etcd-0:2380 >/dev/null
  check_setup
  expect "$checked" 'would not work.*no other pod can resolve'
  follow_check await_rollout
  break_by_wipe
  replace etcd-1
  recover_and_restore
  [[ $(list_members | grep -c ', http://etcd-[0-2]\.etcd:2380') == 3 ]] || wrong "a peer URL has changed: $(list_members)"
}

recover_and_restore() {
  lab break etcd-0 damage-database >/dev/null
  lab break etcd-2 damage-database >/dev/null
  owed=$(count_writes)
  await advises 'recover cluster from etcd-1'
  rebuild "$advice"
  await members_have_writes >>"$work/said"
  save_snapshot
  rebuild 'restore cluster from latest'
}

break_by_wipe() { break_for_plan etcd-1 wipe data-wiped; }

# The first start on an empty volume fails, but leaves a file. Milvus's script then starts etcd with the state `existing`.
# A new leader would fill that member under its old id. Only a leader that remembers its log makes it crash.
break_follower_by_wipe() {
  local id
  id=$(list_members | awk -F', ' '$3 == "etcd-0" { print $1 }')
  lab etcdctl etcd-1 move-leader "$id" >/dev/null 2>&1 || true # it fails unless etcd-1 leads
  write_keys 5
  lab break etcd-1 wipe >/dev/null
  await has_logged_lost_entries
  await finds data-wiped
}

has_logged_lost_entries() { [[ $(kubectl logs etcd-1 2>&1) == *tocommit* ]]; }

# Bitnami 12's script repairs an empty volume by itself. It hides the crash on a damaged database, and the pod keeps running.
break_by_hidden_crash() {
  break_for_plan etcd-1 damage-database pod-start-script-hangs
  paste_lines "$(grep -o 'kubectl .* exec .*' <<<"$answer")"
  expect "$(tail -n 100 "$work/said")" '^panic: '
}

repairs_as_installed() { # FUNCTION that breaks etcd-1, and waits for its diagnosis
  local before
  allow_repairs
  # On a busy machine, a read of `check` may time out.
  eventually check_promises_repairs || wrong "check does not say that the repairs would work:"$'\n'"$checked"
  "$1"
  expect "$answer" 'replace member etcd-1'
  expect_pod_names "$answer"
  replace etcd-1
  expect_pod_names "$card$answer"
  await is_healthy
  before=$(list_pods)
  run_plan 'restart members'
  has_restarted_all "$before" || wrong 'a pod was not restarted.'
  # As `helm upgrade` does. It fails if somebody else has taken over a field.
  kubectl apply --server-side --field-manager=helm -f "$state/etcd.yaml" >/dev/null
}

# Sets `checked` to what `quorate check` prints.
check_setup() {
  checked=$("$program" check --config "$state/quorate.yaml" 2>&1) || true
  note "quorate check:"$'\n'"$checked"
}

check_promises_repairs() {
  check_setup
  grep -q '^ok .*`replace member` would work' <<<"$checked" && grep -q '^ok .*`restart members` would work' <<<"$checked"
}

# A URL, and etcd's own lines, may have the DNS name.
expect_pod_names() { ! grep -E '(^|[ `])etcd-[0-2]\.etcd' <<<"$1" || wrong 'a pod is called by its DNS name.'; } # TEXT

# These findings are notes, which `finds` leaves out.
finds_about_hook() { # CODE
  diagnose
  [[ $(jq -rs '.[].findings[]?.code | select(test("hook|bitnami"))' "$work/diagnosis.json" | sort -u) == "$1" ]]
}

expect_no_blame_on_slowness() { ! grep -iw slow <<<"$answer" || wrong 'the diagnosis blames slowness for a full database.'; }

has_no_ready_pod() { [[ $(kubectl get pods -o 'jsonpath={.items[*].status.containerStatuses[0].ready}') != *true* ]]; }

list_members() { lab etcdctl etcd-0 member list; }
