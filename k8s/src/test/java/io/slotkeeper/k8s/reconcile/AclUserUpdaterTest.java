package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the ACL users of the spec, whose passwords come from Secrets. */
class AclUserUpdaterTest extends ReconcilerFixture {
    /** The SHA-256 hashes of "one" and "two". */
    private static final String ONE = "#7692c3ad3540bb803c020b3aee66cd8887123234ea0c6e7143c0add73ff431ed";

    private static final String TWO = "#3fc4ccfe745870e2c0d99f71f30ff0656c8dedd41cc1d7d3d376b0dbe685e2f3";

    @Test
    void usersAreSetWithPasswordHashesWithoutRestartingPods() {
        applySpec("{}");
        settle();
        var pods = redisPods().stream().map(pod -> pod.getMetadata().getUid()).toList();
        applySpec("{users: [{name: app, rules: '~app:* +@all', secretName: pw}]}");
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True UsersNotDeclared");
        assertThat(condition("UpdateBlocked").getMessage())
                .contains("user app: secretName is pw, but there is no such Secret");

        password("one");
        settle();
        assertThat(coordinators.users()).containsEntry("app", "~app:* +@all " + ONE);
        assertThat(status("UpdateBlocked")).startsWith("False");
        passwords("two", "one");
        settle();
        assertThat(coordinators.users()).containsEntry("app", "~app:* +@all " + TWO + " " + ONE);

        coordinators.refuse(Optional.of("the user app can do nothing"));
        reconcileOnce();
        assertThat(condition("UpdateBlocked").getMessage()).contains("the user app can do nothing");
        assertThat(redisPods().stream().map(pod -> pod.getMetadata().getUid())).isEqualTo(pods);
    }

    /** A refused user never belonged to the resource, and may have been created by other means. */
    @Test
    void aUserThatWasRefusedIsNotRemoved() {
        password("one");
        applySpec("{}");
        settle();
        coordinators.declareUser("app", "+@all");
        coordinators.refuse(Optional.of("the nodes reject these rules"));
        applySpec("{users: [{name: app, rules: '+@x', secretName: pw}]}");
        reconcileOnce();
        assertThat(cluster().getStatus().users()).isEmpty();
        coordinators.refuse(Optional.empty());
        applySpec("{}");
        settle();
        assertThat(coordinators.users()).containsOnlyKeys("app");
    }

    @Test
    void onlyUsersRemovedFromTheSpecAreDeleted() {
        password("one");
        coordinators.declareUser("by-hand", "+@all");
        coordinators.declareUser("refused", "+@all");
        applySpec(
                "{users: [{name: app, rules: '+@all', secretName: pw}, {name: old, rules: '+@all', secretName: pw}]}");
        settle();
        assertThat(coordinators.users()).containsOnlyKeys("app", "by-hand", "old", "refused");
        assertThat(cluster().getStatus().users()).containsExactly("app", "old");

        coordinators.refuse(Optional.of("it may or may not have happened"));
        applySpec(
                "{users: [{name: app, rules: '+@all', secretName: pw}, {name: refused, rules: '+@x', secretName: pw}]}");
        reconcileOnce();
        assertThat(condition("UpdateBlocked").getMessage()).contains("user old: it may or may not have happened");
        assertThat(cluster().getStatus().users())
                .as("the removal will be retried")
                .containsExactly("app", "old");

        coordinators.refuse(Optional.empty());
        applySpec("{users: [{name: app, rules: '+@all', secretName: pw}]}");
        reconcileOnce();
        assertThat(coordinators.users()).containsOnlyKeys("app", "by-hand", "refused");
        applySpec("{}");
        reconcileOnce();
        assertThat(coordinators.users()).containsOnlyKeys("by-hand", "refused");
        assertThat(cluster().getStatus().users()).isEmpty();
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
    }

    /** Otherwise a user that the resource created could survive its removal from the spec. */
    @Test
    void aUserIsRecordedInTheStatusBeforeItIsCreated() {
        password("one");
        applySpec("{}");
        settle();
        applySpec("{users: [{name: app, rules: '+@all', secretName: pw}]}");
        api.refuse("PATCH", "/redisclusters/demo/status", 401, "the operator was killed");
        assertThatThrownBy(this::reconcileOnce).hasMessageContaining("the operator was killed");
        assertThat(coordinators.users()).isEmpty();
    }
}
