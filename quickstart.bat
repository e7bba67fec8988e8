@echo off
rem Builds RingKV if that was not done yet, then runs: kv quickstart [start|demo|stop|status|clean]
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
"%JAVA%" -version >nul 2>&1
if errorlevel 1 (
    echo quickstart: no Java found; install Java 17 or later, or set JAVA_HOME 1>&2
    exit /b 1
)
if not exist "%~dp0lib" if not exist "%~dp0distribution\target\lib\kv.classes" (
    echo quickstart: building RingKV, once; this takes about a minute, and longer if Maven has to download its libraries 1>&2
    pushd "%~dp0"
    rem Maven names each part as it begins, and else what goes wrong.
    call mvnw.cmd -B -ntp -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dorg.slf4j.simpleLogger.log.org.apache.maven.cli.event.ExecutionEventListener=info -Dquick package
    if errorlevel 1 (
        popd
        exit /b 1
    )
    popd
)
call "%~dp0bin\kv.bat" quickstart %*
exit /b %errorlevel%
