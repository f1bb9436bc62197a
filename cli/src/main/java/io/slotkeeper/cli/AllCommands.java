package io.slotkeeper.cli;

import io.slotkeeper.cli.Cli.Entry;
import io.slotkeeper.cli.command.AddReplicaCommand;
import io.slotkeeper.cli.command.AddShardCommand;
import io.slotkeeper.cli.command.AdoptCommand;
import io.slotkeeper.cli.command.BackupListCommand;
import io.slotkeeper.cli.command.BackupReleaseCommand;
import io.slotkeeper.cli.command.BackupVerifyCommand;
import io.slotkeeper.cli.command.CertsCommand;
import io.slotkeeper.cli.command.CoordinatorAddCommand;
import io.slotkeeper.cli.command.CoordinatorBackupCommand;
import io.slotkeeper.cli.command.CoordinatorListCommand;
import io.slotkeeper.cli.command.CoordinatorRemoveCommand;
import io.slotkeeper.cli.command.DataBackupCommand;
import io.slotkeeper.cli.command.DataRestoreCommand;
import io.slotkeeper.cli.command.DrainCommand;
import io.slotkeeper.cli.command.DrainShardCommand;
import io.slotkeeper.cli.command.DrillCommand;
import io.slotkeeper.cli.command.FailoverCommand;
import io.slotkeeper.cli.command.ForgetCommand;
import io.slotkeeper.cli.command.FunctionsListCommand;
import io.slotkeeper.cli.command.FunctionsRemoveCommand;
import io.slotkeeper.cli.command.FunctionsSetCommand;
import io.slotkeeper.cli.command.HistoryCommand;
import io.slotkeeper.cli.command.ImportCommand;
import io.slotkeeper.cli.command.LostWritesApplyCommand;
import io.slotkeeper.cli.command.LostWritesDiscardCommand;
import io.slotkeeper.cli.command.LostWritesExportCommand;
import io.slotkeeper.cli.command.LostWritesListCommand;
import io.slotkeeper.cli.command.LostWritesShowCommand;
import io.slotkeeper.cli.command.MoveCommand;
import io.slotkeeper.cli.command.NodesCommand;
import io.slotkeeper.cli.command.ObserveCommand;
import io.slotkeeper.cli.command.OperationsCommand;
import io.slotkeeper.cli.command.PauseCommand;
import io.slotkeeper.cli.command.PlacementCommand;
import io.slotkeeper.cli.command.ReassignCommand;
import io.slotkeeper.cli.command.RebalanceCommand;
import io.slotkeeper.cli.command.ReleaseCommand;
import io.slotkeeper.cli.command.RemoveReplicaCommand;
import io.slotkeeper.cli.command.RemoveShardCommand;
import io.slotkeeper.cli.command.ResumeCommand;
import io.slotkeeper.cli.command.RollCommand;
import io.slotkeeper.cli.command.SettingsListCommand;
import io.slotkeeper.cli.command.SettingsResetCommand;
import io.slotkeeper.cli.command.SettingsSetCommand;
import io.slotkeeper.cli.command.SitePromoteCommand;
import io.slotkeeper.cli.command.SiteRejoinCommand;
import io.slotkeeper.cli.command.SiteStatusCommand;
import io.slotkeeper.cli.command.SlotsCommand;
import io.slotkeeper.cli.command.StatusCommand;
import io.slotkeeper.cli.command.SwitchoverCommand;
import io.slotkeeper.cli.command.UsersImportCommand;
import io.slotkeeper.cli.command.UsersListCommand;
import io.slotkeeper.cli.command.UsersRemoveCommand;
import io.slotkeeper.cli.command.UsersSetCommand;
import io.slotkeeper.cli.command.WatchCommand;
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
                new Entry(CoordinatorBackupCommand.class, CoordinatorBackupCommand::new),
                new Entry(CoordinatorListCommand.class, CoordinatorListCommand::new),
                new Entry(CoordinatorAddCommand.class, CoordinatorAddCommand::new),
                new Entry(CoordinatorRemoveCommand.class, CoordinatorRemoveCommand::new),
                Cli.agent(launcher),
                Cli.hostAgent(launcher),
                new Entry(StatusCommand.class, StatusCommand::new),
                new Entry(SlotsCommand.class, SlotsCommand::new),
                new Entry(NodesCommand.class, NodesCommand::new),
                new Entry(WatchCommand.class, WatchCommand::new),
                new Entry(FailoverCommand.class, FailoverCommand::new),
                new Entry(SwitchoverCommand.class, SwitchoverCommand::new),
                new Entry(SiteStatusCommand.class, SiteStatusCommand::new),
                new Entry(SitePromoteCommand.class, SitePromoteCommand::new),
                new Entry(SiteRejoinCommand.class, SiteRejoinCommand::new),
                new Entry(MoveCommand.class, MoveCommand::new),
                new Entry(RebalanceCommand.class, RebalanceCommand::new),
                new Entry(AddShardCommand.class, AddShardCommand::new),
                new Entry(DrainShardCommand.class, DrainShardCommand::new),
                new Entry(RemoveShardCommand.class, RemoveShardCommand::new),
                new Entry(ReassignCommand.class, ReassignCommand::new),
                new Entry(AddReplicaCommand.class, AddReplicaCommand::new),
                new Entry(RemoveReplicaCommand.class, RemoveReplicaCommand::new),
                new Entry(ForgetCommand.class, ForgetCommand::new),
                new Entry(OperationsCommand.class, OperationsCommand::new),
                new Entry(PlacementCommand.class, PlacementCommand::new),
                new Entry(AdoptCommand.class, AdoptCommand::new),
                new Entry(ObserveCommand.class, ObserveCommand::new),
                new Entry(ReleaseCommand.class, ReleaseCommand::new),
                new Entry(DrainCommand.class, DrainCommand::new),
                new Entry(RollCommand.class, () -> new RollCommand(environment)),
                new Entry(PauseCommand.class, PauseCommand::new),
                new Entry(ResumeCommand.class, ResumeCommand::new),
                new Entry(HistoryCommand.class, HistoryCommand::new),
                new Entry(LostWritesListCommand.class, LostWritesListCommand::new),
                new Entry(LostWritesShowCommand.class, LostWritesShowCommand::new),
                new Entry(LostWritesExportCommand.class, LostWritesExportCommand::new),
                new Entry(LostWritesApplyCommand.class, LostWritesApplyCommand::new),
                new Entry(LostWritesDiscardCommand.class, LostWritesDiscardCommand::new),
                new Entry(UsersListCommand.class, UsersListCommand::new),
                new Entry(UsersSetCommand.class, UsersSetCommand::new),
                new Entry(UsersImportCommand.class, UsersImportCommand::new),
                new Entry(UsersRemoveCommand.class, UsersRemoveCommand::new),
                new Entry(SettingsListCommand.class, SettingsListCommand::new),
                new Entry(SettingsSetCommand.class, SettingsSetCommand::new),
                new Entry(SettingsResetCommand.class, SettingsResetCommand::new),
                new Entry(FunctionsListCommand.class, FunctionsListCommand::new),
                new Entry(FunctionsSetCommand.class, FunctionsSetCommand::new),
                new Entry(FunctionsRemoveCommand.class, FunctionsRemoveCommand::new),
                new Entry(DrillCommand.class, DrillCommand::new),
                new Entry(DataBackupCommand.class, () -> new DataBackupCommand(environment)),
                new Entry(BackupListCommand.class, () -> new BackupListCommand(environment)),
                new Entry(BackupReleaseCommand.class, () -> new BackupReleaseCommand(environment)),
                new Entry(BackupVerifyCommand.class, () -> new BackupVerifyCommand(environment)),
                new Entry(DataRestoreCommand.class, () -> new DataRestoreCommand(environment)),
                new Entry(ImportCommand.class, ImportCommand::new),
                new Entry(SetupCommand.class, SetupCommand::new),
                new Entry(InstallCommand.class, InstallCommand::new),
                new Entry(RotateCommand.class, RotateCommand::new),
                new Entry(DoctorCommand.class, DoctorCommand::new),
                new Entry(CertsCommand.class, CertsCommand::new),
                new Entry(ConfigCheckCommand.class, () -> new ConfigCheckCommand(environment)),
                new Entry(ConfigShowCommand.class, () -> new ConfigShowCommand(environment)),
                new Entry(BuildCdsCommand.class, () -> new BuildCdsCommand(launcher)));
    }
}
