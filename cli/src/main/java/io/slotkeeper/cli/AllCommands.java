package io.slotkeeper.cli;

import io.slotkeeper.cli.Cli.Entry;
import io.slotkeeper.cli.command.BackupFolderCommand;
import io.slotkeeper.cli.command.BackupVerifyCommand;
import io.slotkeeper.cli.command.CertsCommand;
import io.slotkeeper.cli.command.CoordinatorCommand;
import io.slotkeeper.cli.command.DataBackupCommand;
import io.slotkeeper.cli.command.DataRestoreCommand;
import io.slotkeeper.cli.command.DeclareCommand;
import io.slotkeeper.cli.command.DrillCommand;
import io.slotkeeper.cli.command.ImportCommand;
import io.slotkeeper.cli.command.LostWritesApplyCommand;
import io.slotkeeper.cli.command.LostWritesCommand;
import io.slotkeeper.cli.command.MaintenanceCommand;
import io.slotkeeper.cli.command.ManagementModeCommand;
import io.slotkeeper.cli.command.OperationCommand;
import io.slotkeeper.cli.command.OperationsCommand;
import io.slotkeeper.cli.command.PromotionCommand;
import io.slotkeeper.cli.command.QueryCommand;
import io.slotkeeper.cli.command.RollCommand;
import io.slotkeeper.cli.command.SiteCommand;
import io.slotkeeper.cli.command.SitePromoteCommand;
import io.slotkeeper.cli.command.SlotOperationCommand;
import io.slotkeeper.cli.command.UsersImportCommand;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.quickstart.BuildCdsCommand;
import io.slotkeeper.cli.server.ConfigCheckCommand;
import io.slotkeeper.cli.server.ConfigShowCommand;
import io.slotkeeper.cli.setup.DoctorCommand;
import io.slotkeeper.cli.setup.InstallCommand;
import io.slotkeeper.cli.setup.RotateCommand;
import io.slotkeeper.cli.setup.SetupCommand;
import java.util.List;
import java.util.Map;

/**
 * The commands of this module, in the order in which the help lists them.
 *
 * <p>Servers never load this class. A CDS archive that contains one lambda of a class also contains every class that
 * its other lambdas refer to, and the whole archive stays in the server's memory.
 */
final class AllCommands {
    private AllCommands() {}

    static List<Entry> entries(ProcessLauncher launcher, Map<String, String> environment) {
        return List.of(
                Cli.quickstart(launcher),
                Cli.coordinator(launcher),
                new Entry(CoordinatorCommand.CoordinatorBackupCommand.class),
                new Entry(CoordinatorCommand.CoordinatorListCommand.class),
                new Entry(CoordinatorCommand.CoordinatorAddCommand.class),
                new Entry(CoordinatorCommand.CoordinatorRemoveCommand.class),
                Cli.agent(launcher),
                Cli.hostAgent(launcher),
                new Entry(QueryCommand.StatusCommand.class),
                new Entry(QueryCommand.SlotsCommand.class),
                new Entry(QueryCommand.NodesCommand.class),
                new Entry(QueryCommand.WatchCommand.class),
                new Entry(PromotionCommand.FailoverCommand.class),
                new Entry(PromotionCommand.SwitchoverCommand.class),
                new Entry(SiteCommand.SiteStatusCommand.class),
                new Entry(SitePromoteCommand.class),
                new Entry(SiteCommand.SiteRejoinCommand.class),
                new Entry(SlotOperationCommand.MoveCommand.class),
                new Entry(SlotOperationCommand.RebalanceCommand.class),
                new Entry(SlotOperationCommand.AddShardCommand.class),
                new Entry(SlotOperationCommand.DrainShardCommand.class),
                new Entry(SlotOperationCommand.RemoveShardCommand.class),
                new Entry(MaintenanceCommand.ReassignCommand.class),
                new Entry(OperationCommand.AddReplicaCommand.class),
                new Entry(OperationCommand.RemoveReplicaCommand.class),
                new Entry(OperationCommand.ForgetCommand.class),
                new Entry(OperationsCommand.class),
                new Entry(QueryCommand.PlacementCommand.class),
                new Entry(ManagementModeCommand.AdoptCommand.class),
                new Entry(ManagementModeCommand.ObserveCommand.class),
                new Entry(ManagementModeCommand.ReleaseCommand.class),
                new Entry(MaintenanceCommand.DrainCommand.class),
                new Entry(RollCommand.class),
                new Entry(MaintenanceCommand.PauseCommand.class),
                new Entry(MaintenanceCommand.ResumeCommand.class),
                new Entry(QueryCommand.HistoryCommand.class),
                new Entry(LostWritesCommand.LostWritesListCommand.class),
                new Entry(LostWritesCommand.LostWritesShowCommand.class),
                new Entry(LostWritesCommand.LostWritesExportCommand.class),
                new Entry(LostWritesApplyCommand.class),
                new Entry(LostWritesCommand.LostWritesDiscardCommand.class),
                new Entry(DeclareCommand.UsersListCommand.class),
                new Entry(DeclareCommand.UsersSetCommand.class),
                new Entry(UsersImportCommand.class),
                new Entry(DeclareCommand.UsersRemoveCommand.class),
                new Entry(DeclareCommand.SettingsListCommand.class),
                new Entry(DeclareCommand.SettingsSetCommand.class),
                new Entry(DeclareCommand.SettingsResetCommand.class),
                new Entry(DeclareCommand.FunctionsListCommand.class),
                new Entry(DeclareCommand.FunctionsSetCommand.class),
                new Entry(DeclareCommand.FunctionsRemoveCommand.class),
                new Entry(DrillCommand.class),
                new Entry(DataBackupCommand.class),
                new Entry(BackupFolderCommand.BackupListCommand.class),
                new Entry(BackupFolderCommand.BackupReleaseCommand.class),
                new Entry(BackupVerifyCommand.class),
                new Entry(DataRestoreCommand.class),
                new Entry(ImportCommand.class),
                new Entry(SetupCommand.class),
                new Entry(InstallCommand.class),
                new Entry(RotateCommand.class),
                new Entry(DoctorCommand.class),
                new Entry(CertsCommand.class),
                new Entry(ConfigCheckCommand.class, () -> new ConfigCheckCommand(environment)),
                new Entry(ConfigShowCommand.class, () -> new ConfigShowCommand(environment)),
                new Entry(BuildCdsCommand.class, () -> new BuildCdsCommand(launcher)));
    }
}
