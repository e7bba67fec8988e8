@echo off & setlocal
rem Runs RingKV: servers (kv server, kv coordinator, kv node, kv grpc), the simulator (kv sim), and every other command as a client.
rem JAVA_HOME chooses the Java. The JVM's options are in jvm.options beside this file; KV_JAVA_OPTS overrides them.
for %%D in ("%~dp0..") do set "ROOT=%%~fD"
set "LIB=%ROOT%\distribution\target\lib" & if exist "%ROOT%\lib" set "LIB=%ROOT%\lib"
if not exist "%LIB%\ringkv-*.jar" (
    echo kv: there are no jars in "%LIB%"; build them: mvnw.cmd -Dquick package 1>&2
    exit /b 1
)
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
if defined JAVA_HOME if not exist "%JAVA%" (
    echo kv: JAVA_HOME is "%JAVA_HOME%", which has no bin\java.exe; set it to a Java 17 or later, or unset it 1>&2
    exit /b 1
)
rem With the class path in a variable, quotes and spaces in arguments survive.
set "CLASSPATH=%LIB%\*"
rem A server gets what is behind its name, cut off by length: %2 and its like would break arguments at commas.
set "MAIN=cli.command.Kv" & set "KIND=client" & set ARGS=%*
if "%~1"=="server" set "MAIN=server.BothRolesCommand" & set "KIND=server" & set ARGS=%ARGS:~6%
if "%~1"=="coordinator" set "MAIN=coordinator.server.CoordinatorCommand" & set "KIND=server,coordinator" & set ARGS=%ARGS:~11%
if "%~1"=="node" set "MAIN=node.server.NodeCommand" & set "KIND=server" & set ARGS=%ARGS:~4%
if "%~1"=="grpc" set "MAIN=grpc.GrpcCommand" & set "KIND=server" & set ARGS=%ARGS:~4%
if "%~1"=="sim" set "MAIN=simulation.SimCommand" & set "KIND=tool" & set ARGS=%ARGS:~3%
if "%~1"=="migrate-store" set "MAIN=node.server.MigrateStoreCommand" & set "KIND=tool" & set ARGS=%ARGS:~13%
if "%~1"=="train" set "MAIN=server.TrainCommand" & set "KIND=tool" & set ARGS=%ARGS:~5%
if "%~1"=="check-history" set "MAIN=simulation.history.CheckHistoryCommand" & set "KIND=tool" & set ARGS=%ARGS:~13%
rem Options for every JVM of the machine are for servers.
if "%KIND%"=="client" set "JAVA_TOOL_OPTIONS=" & set "JDK_JAVA_OPTIONS=" & set "_JAVA_OPTIONS="

set "FACTS=always,windows,java24"
if %NUMBER_OF_PROCESSORS% LEQ 2 set "FACTS=%FACTS%,few-cores"
set "OWN=x %KV_JAVA_OPTS% %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS%"
set "OWN=%OWN:"=%"
if "%OWN:GC =%"=="%OWN%" set "FACTS=%FACTS%,default-gc"
if "%OWN:MaxRAM=%"=="%OWN%" set "FACTS=%FACTS%,default-heap"
for %%F in (%FACTS%,%KIND%) do set "HOLDS_%%F=yes"
for %%C in (backup bench load) do if "%~1"=="%%C" set "HOLDS_bulk=yes"
set "JVM="
for /f "usebackq eol=# tokens=1*" %%A in ("%~dp0jvm.options") do call :options "%%A" "%%B"
if "%KIND%"=="client" goto client
"%JAVA%" %JVM% "-XX:CompileCommandFile=%~dp0jit.options" %KV_JAVA_OPTS% io.ringkv.%MAIN% %ARGS%
exit /b %errorlevel%

:client
rem A class-data archive halves the start; Java 19 and later write it by themselves.
set "CACHE=%LOCALAPPDATA%\ringkv"
if not exist "%CACHE%" mkdir "%CACHE%" 2>nul
"%JAVA%" %JVM% -XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=%CACHE%\kv.jsa" "-Dkv.command=%~f0" "-Dkv.jvm.options=%~dp0jvm.options" "-Dkv.jvm.facts=%FACTS%" %KV_JAVA_OPTS% io.ringkv.%MAIN% %*
exit /b %errorlevel%

rem Adds the options of a line of jvm.options if all its conditions hold.
:options
set "FITS=yes"
for %%F in (%~1) do if not defined HOLDS_%%F set "FITS="
if defined FITS set "JVM=%JVM% %~2"
exit /b 0
